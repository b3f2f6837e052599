# SPDX-License-Identifier: Apache-2.0
"""Uses the bucket photos at the endpoint in the first argument. ClientsTest runs it."""
import io
import pathlib
import sys

import boto3
import botocore.config
import botocore.exceptions
import urllib3

BUCKET = "photos"
s3 = boto3.client("s3", endpoint_url=sys.argv[1])
browser = urllib3.PoolManager(ca_certs="ca.pem")


def read(key):
    return s3.get_object(Bucket=BUCKET, Key=key)["Body"].read()


keys = ["a//b", "a/b", "a", "../a"]
for key in keys:
    s3.put_object(Bucket=BUCKET, Key=key, Body=key.encode())
assert [read(key).decode() for key in keys] == keys
pages = s3.get_paginator("list_objects_v2").paginate(Bucket=BUCKET, PaginationConfig={"PageSize": 1})
assert [entry["Key"] for page in pages for entry in page["Contents"]] == sorted(keys)

large = pathlib.Path("up/large").read_bytes()
s3.upload_fileobj(io.BytesIO(large), BUCKET, "large")
assert read("large") == large
downloaded = io.BytesIO()
s3.download_fileobj(BUCKET, "large", downloaded)
assert downloaded.getvalue() == large

# A refusal must reach the client while it still has most of the body to send.
try:
    s3.put_object(Bucket="foreign", Key="large", Body=large)
    raise AssertionError("The foreign bucket accepted an object.")
except botocore.exceptions.ClientError as error:
    assert error.response["Error"]["Code"] == "AccessDenied", error.response

# Without a configuration, boto3 presigns with Signature Version 2.
v4 = boto3.client("s3", endpoint_url=sys.argv[1], config=botocore.config.Config(signature_version="s3v4"))
for name, client in (("default", s3), ("s3v4", v4)):
    target = {"Bucket": BUCKET, "Key": "url " + name}
    response = browser.request("PUT", client.generate_presigned_url("put_object", target), body=b"text")
    assert response.status == 200, response.data
    url = client.generate_presigned_url("get_object", {**target, "ResponseContentDisposition": 'attachment; filename="a b"'})
    assert browser.request("GET", url).data == b"text"
    assert browser.request("DELETE", url).status == 403
    assert browser.request("GET", url.replace("url%20" + name, "large")).status == 403

    form = client.generate_presigned_post(BUCKET, "form " + name)
    response = browser.request("POST", form["url"], fields={**form["fields"], "file": ("a.txt", b"text")})
    assert response.status == 204, response.data
    assert read("form " + name) == b"text"
