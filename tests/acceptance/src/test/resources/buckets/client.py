# SPDX-License-Identifier: Apache-2.0
"""Uses a bucket through boto3. The endpoint, the CA and the keys come from the environment.

usage: client.py protocol | large MIB | load JOURNAL | verify JOURNAL
"""
import hashlib
import itertools
import os
import random
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

BUCKET = os.environ["BUCKET_NAME"]
MIB = 1 << 20
WRITERS = 3


def client(**config):
    return boto3.client("s3", endpoint_url=os.environ["AWS_ENDPOINT_URL_S3"], config=Config(**config))


def read(s3, key):
    return s3.get_object(Bucket=BUCKET, Key=key)["Body"].read()


def keys(s3, prefix=""):
    pages = s3.get_paginator("list_objects_v2").paginate(Bucket=BUCKET, Prefix=prefix)
    return {entry["Key"] for page in pages for entry in page.get("Contents", [])}


def protocol():
    """Checks what a router could break: raw paths, signed hosts and concurrent conditional writes."""
    names = ["a//b", "a/b", "a", "../a", "./a", "a/", "/a", "a%2Fb", "a b+c", "a\\b", "a;b?c#d", "grüße/世界"]
    for style in ("path", "virtual"):
        s3 = client(s3={"addressing_style": style})
        for name in names:
            s3.put_object(Bucket=BUCKET, Key=name, Body=(style + name).encode())
        assert [read(s3, name).decode() for name in names] == [style + name for name in names]
        assert set(names) <= keys(s3)

    s3 = client(max_pool_connections=16)

    def wins(racer):
        try:
            s3.put_object(Bucket=BUCKET, Key="lock", Body=str(racer), IfNoneMatch="*")
            return True
        except ClientError as refusal:
            assert refusal.response["ResponseMetadata"]["HTTPStatusCode"] in (409, 412), refusal
            return False

    with ThreadPoolExecutor(16) as pool:
        results = list(pool.map(wins, range(16)))
    assert results.count(True) == 1, results
    assert read(s3, "lock").decode() == str(results.index(True))


def large(mebibytes):
    """Uploads one object in a single request. It is sparse except for its ends."""
    s3 = client(read_timeout=300)
    mark = os.urandom(MIB)
    with tempfile.TemporaryFile() as body:
        body.write(mark)
        body.seek((int(mebibytes) - 1) * MIB)
        body.write(mark)
        body.seek(0)
        s3.put_object(Bucket=BUCKET, Key="large", Body=body)
    for part in (f"bytes=0-{MIB - 1}", f"bytes=-{MIB}"):
        assert s3.get_object(Bucket=BUCKET, Key="large", Range=part)["Body"].read() == mark


def content(key):
    """Small objects share files in the server and large ones do not, so the sizes cover both."""
    size = random.Random(key).choice([0, 100, 4_000, 4_000, 60_000, 60_000, 300_000, 1_500_000])
    return hashlib.shake_128(key.encode()).digest(size)


def load(journal):
    """Uploads until it is killed, and records each acknowledged key."""
    s3 = client(retries={"total_max_attempts": 1}, connect_timeout=5, read_timeout=5)
    acknowledged = os.open(journal, os.O_WRONLY | os.O_APPEND | os.O_CREAT)

    def write(writer):
        for number in itertools.count():
            key = f"load/{writer}/{number}"
            try:
                s3.put_object(Bucket=BUCKET, Key=key, Body=content(key))
                os.write(acknowledged, (key + "\n").encode())
                time.sleep(0.05)
            except (BotoCoreError, ClientError):
                time.sleep(0.5)

    for writer in range(WRITERS):
        threading.Thread(target=write, args=(writer,)).start()


def verify(journal):
    """Every acknowledged object must exist, and every object that exists must be whole."""
    s3 = client()
    with open(journal) as lines:
        acknowledged = set(lines.read().split())
    stored = keys(s3, "load/")
    assert acknowledged <= stored, f"lost: {sorted(acknowledged - stored)}"
    damaged = [key for key in stored if read(s3, key) != content(key)]
    assert not damaged, f"damaged: {damaged}"
    print(len(acknowledged))


{"protocol": protocol, "large": large, "load": load, "verify": verify}[sys.argv[1]](*sys.argv[2:])
