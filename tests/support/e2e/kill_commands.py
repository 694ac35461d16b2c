"""The commands that the crash tests kill on EC2 and Google Cloud."""

from tests.support.e2e.killing import FORGET, GC, GROW, PAUSE, RESUME, SHRINK, START, STOP, Command

USERS = 3
COMMANDS = [
    Command(START, least=60),
    Command(STOP, before=(START,), least=20),
    Command(GROW, before=(START,), least=40),
    Command(SHRINK, before=(START,), least=20),
    Command(PAUSE, before=(START,), least=15),
    Command(RESUME, before=(START, PAUSE), least=25),
    Command(GC, before=(START, FORGET), least=12, then=(GC,)),
]
