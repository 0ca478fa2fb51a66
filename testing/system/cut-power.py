#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""From now on, nothing reaches the image of a mounted ext4. Usage: cut-power.py MOUNT_POINT IMAGE"""
import fcntl
import os
import struct
import sys

EXT4_IOC_SHUTDOWN = 0x8004587D
WITHOUT_FLUSH = 2


def main() -> None:
    root, image = sys.argv[1:]
    folder = os.open(root, os.O_RDONLY | os.O_DIRECTORY)
    device = os.fstat(folder).st_dev
    # The call would stop any ext4, also the machine's own.
    backing = f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file"
    if not os.path.exists(backing):
        sys.exit(f"{root} is not on a loop device")
    with open(backing) as name:
        if not os.path.samefile(name.read().rstrip("\n"), image):
            sys.exit(f"{root} is not a mount of {image}")
    fcntl.ioctl(folder, EXT4_IOC_SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))


if __name__ == "__main__":
    main()
