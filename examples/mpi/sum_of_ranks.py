#!/usr/bin/python3
"""Sum the ranks of all MPI processes, without needing a compiler or extra packages.

    srun --mpi=pmix -N2 -n4 python3 sum_of_ranks.py

Each process prints its host and the sum, and fails if the sum is wrong or it is the only process.
For real programs, use mpi4py, or set `slurm_mpi_compiler` to build C and Fortran code.
"""

from __future__ import annotations

import ctypes
import platform
import sys
import time

mpi = ctypes.CDLL("libmpi.so.40", mode=ctypes.RTLD_GLOBAL)  # Open MPI's plugins need these symbols


def handle(name: str) -> ctypes.c_void_p:
    """Return one of Open MPI's handles: the address of an object in its library."""
    return ctypes.c_void_p(ctypes.addressof(ctypes.c_char.in_dll(mpi, name)))


WORLD = handle("ompi_mpi_comm_world")
rank, size, total = ctypes.c_int(), ctypes.c_int(), ctypes.c_int()

mpi.MPI_Init(None, None)
time.sleep(1)  # Open MPI 5.0 can crash if a message arrives while its receiver is still in MPI_Init
mpi.MPI_Comm_rank(WORLD, ctypes.byref(rank))
mpi.MPI_Comm_size(WORLD, ctypes.byref(size))
mpi.MPI_Allreduce(
    ctypes.byref(rank), ctypes.byref(total), 1, handle("ompi_mpi_int"), handle("ompi_mpi_op_sum"), WORLD
)
mpi.MPI_Finalize()

alone = size.value == 1  # not started by MPI
expected = size.value * (size.value - 1) // 2
print(f"rank {rank.value} of {size.value} on {platform.node()}: the ranks add up to {total.value}")
sys.exit(total.value != expected or alone)
