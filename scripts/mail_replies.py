#!/usr/bin/env python3
"""Answers each request in a maildir as its host would, through the relay that scripts/mail.sh starts.

Usage: mail_replies.py MAILDIR CERTIFICATE. Prints the reference of each request.
Most hosts select the Accept link. Every fifth replies "Yes" above the quoted request, after an out-of-office reply.
"""
import email
import email.policy
import pathlib
import re
import smtplib
import ssl
import sys
from email.message import EmailMessage
from urllib.parse import parse_qs, unquote, urlsplit


def send(relay, request, to, subject, body, automatic=False):
    reply = EmailMessage()
    reply["From"], reply["To"], reply["Subject"] = request["To"], to, subject
    if automatic:
        reply["Auto-Submitted"] = "auto-replied"
    reply.set_content(body)
    relay.send_message(reply)


def main(maildir, certificate):
    files = sorted(pathlib.Path(maildir).iterdir())
    messages = [email.message_from_bytes(f.read_bytes(), policy=email.policy.default) for f in files]
    with smtplib.SMTP("127.0.0.1", 2525, local_hostname="host.example.org") as relay:
        relay.starttls(context=ssl.create_default_context(cafile=certificate))
        for i, request in enumerate(m for m in messages if m["Subject"].startswith("[Practice] Can you host")):
            text = request.get_body(["plain"]).get_content()
            print(re.search(r"Reference: (\w+)", text)[1])
            if i % 5:
                link = urlsplit(re.search(r'href="([^"]+)"[^>]*>Accept<', request.get_body(["html"]).get_content())[1])
                send(relay, request, unquote(link.path), parse_qs(link.query)["subject"][0], "\nSent from my iPhone")
                continue
            subject, quoted = "Re: " + request["Subject"], "".join("> " + line for line in text.splitlines(True))
            send(relay, request, request["Reply-To"], subject, "No", automatic=True)
            send(relay, request, request["Reply-To"], subject, "Yes\n\nOn 4 Jan, Settle wrote:\n\n" + quoted)


main(*sys.argv[1:])
