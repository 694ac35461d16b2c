"""`bucket_key_file` reads keys as consoles, clients, shells and spreadsheets save them."""

import json

import pytest

from elasticluster.config.bucket_keys import read_bucket_key
from elasticluster.model import BucketKey

ID, SECRET = "AKIABUCKETS", "c2VjcmV0/c2VjcmV0+c2VjcmV0"
CSV = "Access key ID,Secret access key\n<id>,<secret>\n"
FILES = {
    "console": CSV,
    "old-console": "User name,Password,Access key ID,Secret access key,Link\nlab,,<id>,<secret>,x",
    "spreadsheet": 'Keys;\n;\n"Access key ID";"Secret access key"\n"<id>";"<secret>"\n;\n',
    "tabs": CSV.replace(",", "\t"),
    "profile": "[lab]\nregion = eu-west-1\naws_access_key_id = <id>\n# aws_access_key_id = old\n"
    "aws_secret_access_key = <secret>",
    "sh": "#!/bin/sh\nexport AWS_ACCESS_KEY_ID=<id> # lab\nexport AWS_SECRET_ACCESS_KEY='<secret>';\n",
    "sh-one-line": 'export AWS_ACCESS_KEY_ID="<id>" AWS_SECRET_ACCESS_KEY="<secret>"',
    "dotenv": 'AWS_ACCESS_KEY_ID="<id>"\nAWS_SECRET_ACCESS_KEY="<secret>"\nAWS_SESSION_TOKEN=\n',
    "csh": "setenv AWS_ACCESS_KEY_ID <id>\nsetenv AWS_SECRET_ACCESS_KEY <secret>",
    "fish": "set -gx AWS_ACCESS_KEY_ID <id>\nset -gx AWS_SECRET_ACCESS_KEY <secret>",
    "cmd": 'SET AWS_ACCESS_KEY_ID=<id>\nset "AWS_SECRET_ACCESS_KEY=<secret>"',
    "powershell": '$Env:AWS_ACCESS_KEY_ID = "<id>"\n$Env:AWS_SECRET_ACCESS_KEY="<secret>"',
    "notes": "Access key\n\nAccess key ID: <id>\nSecret access key: <secret>",
    "iam": json.dumps(
        {"AccessKey": {"UserName": "lab", "AccessKeyId": "<id>", "SecretAccessKey": "<secret>"}}
    ),
    "pasted": "```ini\naws_access_key_id\xa0= <id>\xa0\naws_secret_access_key = <secret>\n```",
    "iam-yaml": "AccessKey:\n  AccessKeyId: <id>\n  SecretAccessKey: <secret>\n  Status: Active",
    "minio": '{"url": "https://store", "accessKey": "<id>", "secretKey": "<secret>"}',
    "openstack": '{"access": "<id>", "secret": "<secret>", "trust_id": null}',
    "annotated": "aws_access_key_id=<id>\naws_secret_access_key=<secret>\nAccess: read-only",
    "s3cmd": "[default]\naccess_key = <id>\naccess_token =\nsecret_key = <secret>",
    "rclone": "[lab]\ntype = s3\naccess_key_id = <id>\nsecret_access_key = <secret>",
}


def write(tmp_path, text, encoding="utf-8", newline="\n"):
    path = tmp_path / "key"
    path.write_text(text.replace("<id>", ID).replace("<secret>", SECRET), encoding, newline=newline)
    return str(path)


@pytest.mark.parametrize("name", FILES)
def test_key_is_read_in_any_encoding(tmp_path, name):
    for style in (("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("utf-8", "\r")):
        key = read_bucket_key(write(tmp_path, FILES[name], *style))
        assert key == BucketKey(service="s3", id=ID, secret=SECRET)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (f"{CSV}AKIAOTHER,other\n", "several keys"),
        (CSV.replace("<secret>", ""), "no valid key"),
        (CSV.replace("<id>", "ASIA" + "X" * 16), "temporary"),
        (f"{FILES['sh']}export AWS_SESSION_TOKEN=abc", "temporary"),
        (FILES["iam"].replace("UserName", "SessionToken"), "temporary"),
        (FILES["sh"].replace("'<secret>'", "$(pass show lab)"), "no valid key"),
        (FILES["profile"].replace("<secret>", "<secret> rest"), "no valid key"),
        ("AWSAccessKeyId=<id>\nAWSSecretKey=<secret>\n", "root"),
        ('{"AccessKeyMetadata": [{"AccessKeyId": "<id>"}]}', "no valid key"),
        ('{"type": "service_account", "client_email": "data@lab.example"}', "private_key"),
    ],
)
def test_unusable_key_is_rejected_for_the_right_reason(tmp_path, text, reason):
    with pytest.raises(ValueError, match=reason) as error:
        read_bucket_key(write(tmp_path, text))
    assert SECRET not in str(error.value)
