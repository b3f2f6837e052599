-- SPDX-License-Identifier: Apache-2.0
-- A dump of objects.db in format 1. Never change it: later releases must open exactly this.
PRAGMA auto_vacuum = INCREMENTAL;
PRAGMA user_version = 1;
BEGIN TRANSACTION;
CREATE TABLE buckets (
  id INTEGER PRIMARY KEY AUTOINCREMENT, uid TEXT NOT NULL UNIQUE, name TEXT NOT NULL, created INTEGER NOT NULL,
  declared INTEGER NOT NULL, state TEXT NOT NULL DEFAULT 'ACTIVE', versioning TEXT NOT NULL DEFAULT 'UNVERSIONED',
  object_lock INTEGER NOT NULL DEFAULT 0, public_read INTEGER NOT NULL DEFAULT 0,
  quota_bytes INTEGER NOT NULL DEFAULT 0, quota_objects INTEGER NOT NULL DEFAULT 0,
  bytes INTEGER NOT NULL DEFAULT 0, objects INTEGER NOT NULL DEFAULT 0);
INSERT INTO "buckets" VALUES(1,'foreign','foreign',1798501046035,1,'ACTIVE','UNVERSIONED',0,0,0,0,0,0);
INSERT INTO "buckets" VALUES(2,'photos','photos',1798501046035,1,'ACTIVE','ENABLED',1,0,1000000,100,70034,4);
CREATE TABLE declaration (id INTEGER PRIMARY KEY CHECK (id = 1), document BLOB NOT NULL);
INSERT INTO "declaration" VALUES(1,CAST('{"generation":1,"region":"us-east-1","domains":["objects.test"],"buckets":[{"name":"foreign","uid":"foreign","quotaBytes":0,"quotaObjects":0,"versioning":false,"objectLock":false,"publicRead":false},{"name":"photos","uid":"photos","quotaBytes":1000000,"quotaObjects":100,"versioning":true,"objectLock":true,"publicRead":false}],"keys":[{"accessKeyId":"admin","secretAccessKey":"admin-secret","buckets":{"*":"admin"},"createBuckets":false},{"accessKeyId":"writer","secretAccessKey":"writer-secret","buckets":{"photos":"write"},"createBuckets":false},{"accessKeyId":"reader","secretAccessKey":"reader-secret","buckets":{"photos":"read"},"createBuckets":false},{"accessKeyId":"foreigner","secretAccessKey":"foreigner-secret","buckets":{"foreign":"admin"},"createBuckets":false}],"deleted":[]}' AS BLOB));
CREATE TABLE documents (bucket INTEGER NOT NULL, kind TEXT NOT NULL, document BLOB NOT NULL, PRIMARY KEY (bucket, kind));
INSERT INTO "documents" VALUES(2,'POLICY',CAST('{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"AWS":"*"},"Action":"s3:GetObject","Resource":"arn:aws:s3:::photos/file"}]}' AS BLOB));
INSERT INTO "documents" VALUES(2,'LIFECYCLE',CAST('<?xml version="1.0" encoding="UTF-8"?>
<LifecycleConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Rule><ID>rule</ID><Status>Enabled</Status><Filter></Filter><AbortIncompleteMultipartUpload><DaysAfterInitiation>100000</DaysAfterInitiation></AbortIncompleteMultipartUpload></Rule></LifecycleConfiguration>' AS BLOB));
INSERT INTO "documents" VALUES(2,'CORS',CAST('<?xml version="1.0" encoding="UTF-8"?>
<CORSConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule></CORSConfiguration>' AS BLOB));
INSERT INTO "documents" VALUES(2,'TAGGING',CAST('<?xml version="1.0" encoding="UTF-8"?>
<Tagging xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><TagSet><Tag><Key>t</Key><Value>1</Value></Tag></TagSet></Tagging>' AS BLOB));
INSERT INTO "documents" VALUES(2,'OBJECT_LOCK',CAST('<?xml version="1.0" encoding="UTF-8"?>
<ObjectLockConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>' AS BLOB));
CREATE TABLE segments (
  id INTEGER PRIMARY KEY, start INTEGER NOT NULL, size INTEGER NOT NULL, file INTEGER NOT NULL,
  etag TEXT NOT NULL, checksum TEXT, modified INTEGER NOT NULL, data BLOB);
INSERT INTO "segments" VALUES(16385,0,17,0,'',NULL,0,CAST('before versioning' AS BLOB));
INSERT INTO "segments" VALUES(32769,0,9,0,'',NULL,0,CAST('123456789' AS BLOB));
INSERT INTO "segments" VALUES(49153,0,70000,1519875050832747133,'',NULL,0,NULL);
INSERT INTO "segments" VALUES(65537,0,4,0,'f4c9385f1902f7334b00b9b4ecd164de','CRC32:SQ9wxg==',1798501051993,CAST('part' AS BLOB));
INSERT INTO "segments" VALUES(81921,0,4,0,'f4c9385f1902f7334b00b9b4ecd164de','CRC32:SQ9wxg==',1798501052528,CAST('part' AS BLOB));
CREATE TABLE uploads (
  bucket INTEGER NOT NULL, key BLOB NOT NULL, position INTEGER NOT NULL, initiated INTEGER NOT NULL, settings BLOB NOT NULL,
  PRIMARY KEY (bucket, key, position)) WITHOUT ROWID;
INSERT INTO "uploads" VALUES(2,CAST('open' AS BLOB),5,1798501052426,CAST('{"token":"e963de9f7bf44684a903149ed7bca8dd","description":{"headers":{"x-amz-meta-k":"v"},"tags":{},"lock":{"mode":"","untilMillis":0,"legalHold":""}},"algorithm":"CRC32","isComposite":true}' AS BLOB));
CREATE TABLE versions (
  bucket INTEGER NOT NULL, key BLOB NOT NULL, position INTEGER NOT NULL, is_null INTEGER NOT NULL, replaced INTEGER NOT NULL,
  content INTEGER NOT NULL, size INTEGER NOT NULL, etag TEXT NOT NULL, modified INTEGER NOT NULL,
  lock_mode TEXT NOT NULL, lock_until INTEGER NOT NULL, legal_hold TEXT NOT NULL, attributes BLOB NOT NULL,
  PRIMARY KEY (bucket, key, position)) WITHOUT ROWID;
INSERT INTO "versions" VALUES(2,CAST('a' AS BLOB),-1798501051022000,0,0,2,9,'25f9e794323b453885f5181f1b624d0b',1798501051022,'COMPLIANCE',7258118400000,'ON',CAST('{"headers":{"content-type":"text/plain","x-amz-meta-k":"v"},"tags":{"t":"1"},"checksum":{"algorithm":"CRC32","value":"y/Q5Jg=="},"parts":0}' AS BLOB));
INSERT INTO "versions" VALUES(2,CAST('a' AS BLOB),-1798501050266000,1,1798501051022,1,17,'558a4b7410aae56d74969255b36557af',1798501050266,'',0,'',CAST('{"headers":{},"tags":{},"parts":0}' AS BLOB));
INSERT INTO "versions" VALUES(2,CAST('deleted' AS BLOB),-1798501051509000,0,0,0,0,'',1798501051509,'',0,'',CAST('{"headers":{},"tags":{},"parts":0}' AS BLOB));
INSERT INTO "versions" VALUES(2,CAST('file' AS BLOB),-1798501051405000,0,0,3,70000,'bbe08e77a44b51de811b3d30272b9916',1798501051405,'',0,'',CAST('{"headers":{},"tags":{},"parts":0}' AS BLOB));
INSERT INTO "versions" VALUES(2,CAST('parts' AS BLOB),-1798501052378000,0,0,4,4,'1819d1a8700e59901a48215b8577ac07-1',1798501052378,'',0,'',CAST('{"headers":{"x-amz-meta-k":"v"},"tags":{},"checksum":{"algorithm":"CRC32","value":"kTyR5Q==-1"},"uploadId":"0000000000000004b86671ecf9814ac48ce85ef901db6cd6","parts":1}' AS BLOB));
CREATE INDEX live ON versions (bucket, key, position) WHERE replaced = 0 AND content != 0;
CREATE INDEX files ON segments (file) WHERE file != 0;
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('buckets',4);
COMMIT;
