"""Scripted answers to the query for a node's pending bucket uploads."""

from elasticluster.ssh.probe import SshProber

SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0"  # noqa: S105
PENDING = "'/results/out' not uploaded: bucket s3:results denied writing"


def write_key(world, key_id="AKIABUCKETS"):
    path = world.directory / "bucket.key"
    path.write_text(f"aws_access_key_id={key_id}\naws_secret_access_key={SECRET}\n")
    return path


def add_bucket(world):
    """Give the template `a` a bucket, and return each node's answers to a flush; the last one repeats."""
    answers, output = {}, SshProber.output

    def answer(target, command, seconds):
        if " flush " not in " ".join(command.argv):
            return output(target, command, seconds)
        rounds = answers.get(target.name, [""])
        if isinstance(result := rounds.pop(0) if len(rounds) > 1 else rounds[0], Exception):
            raise result
        return result

    world._patch.setattr(SshProber, "output", staticmethod(answer))
    world.config["cluster/a"] |= {"buckets": "s3:results:/results", "bucket_key_file": write_key(world)}
    return answers
