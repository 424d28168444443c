#!/usr/bin/env python3
"""One capital: reads a line of JSON, answers with a line of JSON. See PROTOCOL.md."""
import json
import sys


def decide(me, view):
    """Returns the moves of this capital, as a list. me is the greeting, and view describes the talks."""
    if not any(plan["id"] == "truce" for plan in view["plans"]):
        return [{"propose": "truce"}]
    # plan["vetoes"] names the terms that others cannot accept. Change these terms, but never cross your own red lines.
    return []


def main():
    me = None
    for line in sys.stdin:
        message = json.loads(line)
        if message["type"] == "hello":
            me = message
            answer = {"type": "hello", "protocol": 1}
        else:
            answer = {"moves": decide(me, message)}
        print(json.dumps(answer), flush=True)


main()
