"""Carries the frames of one bridge port to another after a delay, for kernels without netem.

Usage: delay-relay.py FROM_PORT TO_PORT TO_MAC MILLISECONDS
It begins when its input ends.
"""
import queue
import select
import socket
import sys
import threading
import time

ETH_P_ALL = 3
SOL_PACKET = 263
# This header keeps a frame's unfinished checksum and its segmentation.
PACKET_VNET_HDR = 15
VNET_HEADER_BYTES = 10
FRAME_BYTES = 1 << 17


def open_port(name):
    port = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
    port.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
    port.bind((name, ETH_P_ALL))
    return port


def deliver(frames, port):
    while True:
        due, frame = frames.get()
        time.sleep(max(0, due - time.monotonic()))
        port.send(frame)


def main(from_port, to_port, to_mac, milliseconds):
    mac = bytes.fromhex(to_mac.replace(':', ''))
    frames = queue.Queue()
    threading.Thread(target=deliver, args=(frames, open_port(to_port)), daemon=True).start()
    source = open_port(from_port)
    print('ready', flush=True)

    # Until the bridge drops the frames, late copies of them would fill the gap that a sudden delay leaves.
    sys.stdin.read()
    while select.select([source], [], [], 0)[0]:
        source.recv(FRAME_BYTES)

    while True:
        frame, (_, _, direction, _, _) = source.recvfrom(FRAME_BYTES)
        destination = frame[VNET_HEADER_BYTES:VNET_HEADER_BYTES + 6]
        is_multicast = destination[0] & 1
        if direction != socket.PACKET_OUTGOING and (is_multicast or destination == mac):
            frames.put((time.monotonic() + int(milliseconds) / 1000, frame))


main(*sys.argv[1:])
