"""An executor on a local Dask cluster. The functions are local ones, which are pickled by value."""

import array
import asyncio
import concurrent.futures
import contextlib
import functools
import itertools
import multiprocessing
import os
import random
import signal
import socket
import ssl
import sys
import threading
import time
from pathlib import Path

import joblib
import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.local_executor import list_processes, open_local_executor

from elasticluster.cluster._executor import connection
from elasticluster.cluster._executor.keys import create_key
from elasticluster.exceptions import ClusterError, UsageError

pytestmark = pytest.mark.integration


def assert_nothing_left(home):
    wait_for(lambda: not list_processes(home))
    assert not [*(home / ".cache/elasticluster/executors").iterdir()]


@pytest.fixture(scope="module")
def home(tmp_path_factory):
    return tmp_path_factory.mktemp("executor")


@pytest.fixture(scope="module")
def pool(home):
    with open_local_executor(home) as executor:
        yield executor
    assert_nothing_left(home)


@pytest.fixture
def create(tmp_path):
    with contextlib.ExitStack() as stack:
        yield lambda *args, **options: stack.enter_context(open_local_executor(tmp_path, *args, **options))
    assert_nothing_left(tmp_path)


def count_tasks(pool):
    return pool.client.run_on_scheduler(lambda dask_scheduler: dask_scheduler.n_tasks)


def test_map_batches_quick_calls_although_the_first_is_slow(pool):
    before = count_tasks(pool)
    results = pool.map(
        lambda a, b: time.sleep(1.1 * (a == 0)) if a == 0 else a * b, range(10_000), [2] * 10_000
    )
    assert [*results] == [None, *range(2, 20_000, 2)]
    assert count_tasks(pool) - before < 50


def test_map_spreads_slow_calls_that_follow_quick_ones(pool):
    pool.client.wait_for_workers(2)
    pids = [*pool.map(lambda n: time.sleep(0.6 * (n >= 992)) or os.getpid(), range(1000))]
    assert len({*pids[992:]}) == 2


def test_submit_passes_keywords_that_dask_would_take_for_its_own(pool):
    assert pool.submit(dict, key=1, workers=2, fn=3).result() == {"key": 1, "workers": 2, "fn": 3}


def test_identical_calls_each_run_and_results_are_copied_at_once(pool):
    assert len({pool.submit(os.urandom, 8).result() for _ in range(3)}) == 3
    buffer = []
    assert [*pool.map(lambda n: buffer.clear() or buffer.append(n) or buffer, range(99))][:2] == [[0], [1]]


def test_no_call_sees_what_the_program_or_another_call_does_to_its_arguments(pool):
    def append(items, item):
        items.append(item)
        return items

    shared, maps = [], []
    for number in range(3):
        shared[:] = [number]
        maps.append(pool.map(append, itertools.repeat(shared), range(200)))
    assert [[*results] for results in maps] == [[[k, n] for n in range(200)] for k in range(3)]
    assert [*pool.map(functools.partial(append, []), range(200))] == [[n] for n in range(200)]


def test_calls_never_repeat_the_numbers_of_a_copied_random_generator(pool):
    draw, generator = random.random, random.Random(1)  # noqa: S311
    assert len({*pool.map(lambda _: draw(), range(500))}) == 500
    with pytest.raises(UsageError, match="random generator `generator`"):
        pool.map(lambda _: generator.random(), range(500))
    assert pool.submit(random.Random.random, generator).result() == generator.random()


def test_worker_of_a_cancelled_call_is_replaced(create, tmp_path):
    pool = create(max_workers=1, constants={"scheduler.CANCEL_SECONDS": 1.5})
    endless = pool.submit(lambda: (tmp_path / "began").touch() or time.sleep(600))
    wait_for((tmp_path / "began").exists)
    assert endless.cancel()
    assert pool.submit(abs, -1).result(120) == 1


def test_large_function_and_arguments_arrive(pool):
    table = bytes(6_000_000)
    assert [*pool.map(lambda data: len(table) + len(data), (bytes(n * 10**6) for n in range(6)))] == [
        n * 10**6 for n in range(6, 12)
    ]


def test_exception_keeps_its_type_and_remote_traceback_after_the_earlier_results(pool):
    class RangeError(Exception):
        def __init__(self, low, high):
            super().__init__(f"{low} to {high}")

    def check_range(number):
        if number == 3:
            raise RangeError(0, 2)
        return number

    results = pool.map(check_range, range(500))
    assert [next(results) for _ in range(3)] == [0, 1, 2]
    with pytest.raises(RangeError, match="0 to 2") as caught:
        next(results)
    assert "in check_range" in str(caught.value.__cause__)


def test_values_that_cannot_be_pickled_and_exits_fail_only_their_own_call(pool):
    def raise_lock():
        raise ValueError(threading.Lock())

    assert isinstance(pool.submit(threading.Lock).exception(), TypeError)
    assert "ValueError" in str(pool.submit(raise_lock).exception())
    assert isinstance(pool.submit(sys.exit, 3).exception(), SystemExit)
    results = pool.map(str, [*range(50), threading.Lock()])
    assert [next(results) for _ in range(50)] == [*map(str, range(50))]
    with pytest.raises(TypeError, match="pickle"):
        next(results)


def test_missing_module_is_explained(pool):
    assert pool.submit(__import__, "appnope_x").exception().__notes__ == ["appnope_x was left out."]


def test_output_arrives_before_the_result(pool, capsys):
    pool.submit(lambda: print("grüezi", end="") or print("oh", file=sys.stderr)).result()  # noqa: T201
    assert capsys.readouterr() == ("grüezi", "oh\n")


def test_cancelled_and_timed_out_calls_do_not_run(pool, tmp_path):
    def wait(_):
        while not (tmp_path / "go").exists():
            time.sleep(0.05)

    pool.client.wait_for_workers(2)
    blockers = [pool.submit(wait, n) for n in range(2)]
    future = pool.submit(Path.touch, tmp_path / "cancelled")
    assert future.cancel()
    with pytest.raises(TimeoutError):
        next(pool.map(Path.touch, [tmp_path / "late"], timeout=0.1))
    assert concurrent.futures.wait([future]).done == {future}
    wait_for(lambda: pool.client.run_on_scheduler(lambda dask_scheduler: len(dask_scheduler.tasks)) == 2)
    (tmp_path / "go").touch()
    concurrent.futures.wait([*blockers, pool.submit(int)])
    assert [path.name for path in tmp_path.iterdir()] == ["go"]


def test_client_is_not_the_default_and_offers_joblib_the_capacity(pool):
    import dask
    import distributed

    assert dask.delayed(os.getpid)().compute(scheduler=pool.client) != os.getpid()
    with pytest.raises(ValueError, match="No clients found"):
        distributed.default_client()
    assert sum(pool.client.ncores().values()) == 2
    with pytest.raises(UsageError, match="room for 2"):
        pool.client.wait_for_workers(3)


def test_every_port_requires_the_executors_key(pool, home, tmp_path):
    pool.client.wait_for_workers(2)
    listening = [
        {entry.laddr.port for entry in process.net_connections() if entry.status == "LISTEN"}
        for process in list_processes(home)
    ]
    assert [*map(len, listening)] == [0, 1, 1, 1]
    (tmp_path / "other.pem").write_text("".join(create_key()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(tmp_path / "other.pem")
    for port in set.union(*listening):
        peer = context.wrap_socket(socket.create_connection(("127.0.0.1", port)))
        with peer, contextlib.suppress(ssl.SSLError, ConnectionError):
            assert not peer.recv(1)  # Dask greets those whom it accepts
    assert pool.submit(abs, -1).result() == 1


def test_lost_workers_call_is_repeated(pool, tmp_path):
    def die_once():
        with contextlib.suppress(FileExistsError):
            (tmp_path / "died").mkdir()
            os._exit(1)
        return "repeated"

    assert pool.submit(die_once).result() == "repeated"


def test_call_whose_worker_is_terminated_each_time_fails_alone(create):
    def exceed_time_limit():
        os.kill(os.getpid(), signal.SIGTERM)
        time.sleep(600)

    pool = create(max_workers=1)
    crash, waiting = pool.submit(exceed_time_limit), pool.submit(abs, -1)
    with pytest.raises(ClusterError, match="4 workers died"):
        crash.result()
    assert waiting.result() == 1


@pytest.mark.parametrize(
    ("behavior", "message"),
    [
        ("--reject", "rejected a worker's job: no such queue"),
        ("--block", "cannot start: too large"),
        ("--crash", r"(?s)3 workers in a row could not start.*disk is full"),
        ("--hang", "did not connect within"),
    ],
)
def test_worker_that_cannot_start_fails_all_calls(create, behavior, message):
    pool = create(behavior, constants={"jobs.BLOCKED_SECONDS": 0.5, "jobs.CONNECT_SECONDS": 0.5})
    future = pool.submit(int)
    with pytest.raises(ClusterError, match=message):
        pool.client.submit(int).result()
    with pytest.raises(ClusterError, match=message):
        future.result()
    with pytest.raises(ClusterError, match=message):
        pool.submit(int)


def run_with_joblib(pool, function):
    """joblib scatters the argument, because it is large."""
    data = array.array("b", bytes(2000))
    with joblib.parallel_config("dask", client=pool.client):
        return joblib.Parallel(timeout=200)(joblib.delayed(function)(data) for _ in range(6))


def test_joblib_repeats_calls_whose_data_was_on_a_lost_worker(create, tmp_path):
    def die_once(data):
        with contextlib.suppress(FileExistsError):
            (tmp_path / "died").mkdir()
            os._exit(1)
        return len(data)

    assert run_with_joblib(create(max_workers=1), die_once) == [2000] * 6


def test_joblib_raises_a_calls_exception_with_its_traceback(pool):
    with pytest.raises(ZeroDivisionError) as caught:
        run_with_joblib(pool, lambda data: 1 / data[0])
    assert "in <lambda>" in str(caught.value.__cause__)


@pytest.mark.parametrize(("options", "message"), [((), "4 workers died"), (["--reject"], "no such queue")])
def test_joblib_raises_the_reason_why_its_calls_cannot_finish(create, options, message):
    with pytest.raises(ClusterError, match=message):
        run_with_joblib(create(*options, max_workers=1), lambda _: os._exit(1))


def test_joblib_cancels_its_calls_after_a_timeout_and_leaves_the_client_usable(pool, monkeypatch):
    """Dask sends five requests for results at once. The timeout comes while a sixth is waiting."""
    pool.client.wait_for_workers(2)
    gather = pool.client.scheduler.gather

    async def gather_slowly(**request):
        await asyncio.sleep(4)
        return await gather(**request)

    monkeypatch.setattr(pool.client.scheduler.__class__, "gather", staticmethod(gather_slowly), raising=False)
    calls = [joblib.delayed(time.sleep)(0.1) for _ in range(80)]
    with joblib.parallel_config("dask", client=pool.client), pytest.raises(multiprocessing.TimeoutError):
        joblib.Parallel(pre_dispatch="all", batch_size=1, timeout=3)(calls)
    wait_for(lambda: not any(key.startswith("batch_of_sleep") for key in [*pool.client.futures]))
    assert pool.client.submit(abs, -1).result(timeout=60) == 1


def test_scatter_raises_the_reason_why_no_worker_starts(create):
    with pytest.raises(ClusterError, match="no such queue"):
        create("--reject").client.scatter(b"data")


def test_scatter_waits_for_a_worker_that_does_not_respond(create, tmp_path, monkeypatch):
    monkeypatch.setenv("DASK_DISTRIBUTED__COMM__TIMEOUTS__CONNECT", "1s")
    pool = create(max_workers=1)
    pool.client.wait_for_workers(1)
    worker = list_processes(tmp_path)[2]
    worker.suspend()
    threading.Timer(3, worker.resume).start()
    assert pool.client.scatter(b"data").result() == b"data"


@pytest.mark.parametrize(("fault", "message"), [("kill", "killed by signal 9"), ("suspend", "not responded")])
def test_dead_or_frozen_scheduler_fails_the_calls(create, tmp_path, monkeypatch, fault, message):
    pool = create(constants={"scheduler.REPORT_SECONDS": 0.2})
    pool.submit(int).result()
    future = pool.submit(time.sleep, 600)
    monkeypatch.setattr(connection, "SILENCE_SECONDS", 3)
    getattr(list_processes(tmp_path)[1], fault)()
    with pytest.raises(ClusterError, match=message):
        future.result()


def test_shutdown_of_the_node_does_not_wait_for_a_batch_system_that_has_stopped(create, tmp_path):
    create("--down", constants={"supervisor.TERMINATE_SECONDS": 1, "supervisor.CANCEL_SECONDS": 600})
    list_processes(tmp_path)[0].terminate()
    assert_nothing_left(tmp_path)


def test_silent_client_loses_its_jobs(create, monkeypatch):
    monkeypatch.setattr(connection, "_HEARTBEAT_SECONDS", 0.2)
    pool = create(constants={"supervisor.SILENCE_SECONDS": 3})
    pool.submit(int).result()
    monkeypatch.setattr(connection, "_HEARTBEAT_SECONDS", 600)
    with pytest.raises(ClusterError, match="no heartbeat"):
        pool.submit(time.sleep, 600).result()


def test_workers_start_for_scattered_data_and_leave_once_it_has_expired(create, tmp_path):
    pool = create(constants={"scheduler.IDLE_SECONDS": 0.5, "scheduler.DATA_SECONDS": 4})
    assert len(list_processes(tmp_path)) == 2
    data = pool.client.scatter(b"data")
    time.sleep(1.5)
    assert data.result() == b"data"
    wait_for(lambda: len(list_processes(tmp_path)) == 2)
    with pytest.raises(concurrent.futures.CancelledError, match="released its data"):
        data.result()
    assert pool.submit(abs, -1).result() == 1


def test_job_that_outlives_its_worker_is_cancelled(create, tmp_path):
    pool = create(constants={"scheduler.IDLE_SECONDS": 0.5, "jobs.EXIT_SECONDS": 0.5})
    pool.submit(lambda: threading.Thread(target=time.sleep, args=[600], daemon=False).start()).result()
    wait_for(lambda: len(list_processes(tmp_path)) == 2)


def test_end_of_the_block_waits_for_all_calls_although_nobody_reads_them(create, tmp_path):
    with create() as pool:
        pool.map(Path.mkdir, [tmp_path, *(tmp_path / f"made{n}" for n in range(200))])
    assert len([*tmp_path.glob("made*")]) == 200
    assert not list_processes(tmp_path)
    with pytest.raises(RuntimeError, match="after shutdown"):
        pool.submit(int)


def test_keyboard_interrupt_cancels_the_calls(create):
    with contextlib.suppress(KeyboardInterrupt), create() as pool:
        future = pool.submit(time.sleep, 600)
        raise KeyboardInterrupt
    assert future.cancelled()
