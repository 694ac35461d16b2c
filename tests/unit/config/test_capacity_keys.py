"""The keys `spot`, `reservation` and `fast_network`."""

import pytest

EC2 = "provider=ec2_boto\nec2_region=us-east-1"
OTHERS = ["provider=docker", "provider=openstack\nos_cloud=here"]


def build(files, cloud, keys):
    text = files.good.replace("provider=toy\nregion=north", cloud).replace("small", "1cpu-1ram")
    return f"{text}[cluster/slurm/compute]\n{keys}\n"


@pytest.mark.parametrize(("text", "value"), [("yes", True), ("no", False), ("Prefer", "prefer")])
def test_spot_setting_accepts_a_boolean_or_the_word_prefer(files, text, value):
    template = files.read(build(files, f"{EC2}\nspot={text}", f"spot={text}")).template("slurm")
    assert template.cloud.args["spot"] == template.kinds["compute"].spec.extra["spot"] == value


@pytest.mark.parametrize(
    ("cloud", "keys", "problem"),
    [
        (EC2, "spot=maybe", "expected prefer, yes or no, not 'maybe'"),
        (EC2, "reservation=mine", "expected the ID of a Capacity Reservation"),
        (EC2, "reservation=cr-01\nspot=prefer", "cannot be combined with Spot"),
        (f"{EC2}\nprice=0.5", "reservation=cr-01", "set spot=no"),
        *((cloud, "spot=prefer", "has no Spot instances") for cloud in OTHERS),
        *((cloud, "reservation=cr-01", "has no capacity reservations") for cloud in OTHERS),
        *((cloud, "fast_network=yes", "has no fast network") for cloud in OTHERS),
    ],
)
def test_invalid_capacity_setting_is_rejected_with_its_line_number(files, cloud, keys, problem):
    text = build(files, cloud, keys)
    (message,) = files.problems(text)
    assert message.startswith(f"config:{text.splitlines().index(keys.splitlines()[0]) + 1}:")
    assert problem in message


@pytest.mark.parametrize(
    ("cloud", "keys"),
    [
        (f"{EC2}\nspot=yes", "spot=no\nreservation=cr-01"),
        (OTHERS[0], "spot=yes\nfast_network=no\nreservation="),
    ],
)
def test_compatible_spot_and_reservation_settings_are_accepted(files, cloud, keys):
    assert files.read(build(files, cloud, keys)).template("slurm").kinds["compute"].count == 2


def test_capacity_keys_are_not_inherited_from_the_default_section(files):
    text = f"[DEFAULT]\nreservation=cr-01\nfast_network=yes\n{build(files, EC2, '')}"
    assert not files.read(text).template("slurm").kinds["compute"].spec.extra
