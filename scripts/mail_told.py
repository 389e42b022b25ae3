#!/usr/bin/env python3
"""Checks who was told about each guest, for scripts/mail.sh. Prints how many guests are ready to travel.

Usage: mail_told.py MAILDIR, in the folder with the lead's guests.json, helpers.txt and calls.txt.
"""
import email
import email.policy
import json
import pathlib
import sys

heard, emailed = {}, {}
for file in pathlib.Path(sys.argv[1]).iterdir():
    message = email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
    to = message["To"].addresses[0].addr_spec
    emailed[to] = heard[to] = emailed.get(to, "") + message.get_body(["plain"]).get_content()
for line in pathlib.Path("calls.txt").read_text(encoding="utf-8").splitlines():
    to, words = line.split(" ", 1)
    heard[to] = heard.get(to, "") + words

helpers = [line.split() for line in pathlib.Path("helpers.txt").read_text().splitlines()]
guests = json.loads(pathlib.Path("guests.json").read_bytes())
for guest in guests:
    name, theirs = guest["name"], [to for arrival, to in helpers if arrival == guest["arrival"]]
    for to, text in emailed.items():
        if name in text and (to not in theirs or not to.endswith("@example.org")):
            sys.exit(f"{to} should not have been emailed about {name}")
    told = [to for to in theirs if all(detail in heard.get(to, "") for detail in (name, "01632 960777"))]
    has_flight = any("ZQ417" in heard[to] for to in told)  # only the driver needs it
    if guest["ready_to_travel"] and (len(told) != 2 or not has_flight):
        sys.exit(f"{name} is ready to travel, but only {told} of {theirs} were told")
print(sum(guest["ready_to_travel"] for guest in guests))
