"""Records how systemd-analyze reads calendar expressions, and when they next elapse."""
import json
import re
import subprocess

EXPRESSIONS = """minutely|hourly|Daily|weekly|monthly|quarterly|semiannually|yearly|annually|semi-annually|biannually|bi-annually|anually
Sat,Thu,Mon..Wed,Sat..Sun|Mon,Sun 12-*-* 2,1:23|Wed..Wed,Wed *-1|Wed, 17:48|Mon-Fri|Mon..Sun|Fri..Mon|monday *-12-* 17:00
10-15|mon,fri *-1/2-1,3 *:30:45|12..14:10,20,30|*:2/3|*:*|*:*:*|*:*:0/1|*:*/5|1,1,1:0|1..1:0|1..10/4:0|1..3/5:0|5..1:0|1/2,1..3,1:0
*:0/59|*:0/60|*:1/0|24:00|0:60|0:0:60|20..25/3:0|20..25:0|05:40:23.4200004/3.1700005|0:0:1..3|0:0:1.5|1.5:0
*-02~03|Mon *-05~07/1|*-*~1..3|*-*~1..6/2|*-*~7/3|*-*~1/2|*-*~28|*-*~29|*-*~*|*-02-29|*-02-30|*-*-31|*-13-01|*-*-0|Fri *-*-13
69-1-1|70-1-1|1969-1-1|2199-12-31|2200-1-1|2030/5-1-1|30..32-1-1|@1900000000|daily utc|weekly Asia/Seoul|daily Mars/Base
*-03-29..31 02:30 Europe/Berlin|*-10-26 02:0/30 Europe/Berlin|5|often|| daily|daily |12:00 |Mon |1-1 |Mon  1:0|1:0 Mon|1:2:3:4|UTC"""
BASE = "2025-01-15 12:00:00 UTC"


def observe(expression):
    command = ["systemd-analyze", "calendar", "--iterations=3", "--base-time=" + BASE, expression]
    output = subprocess.run(command, env={"TZ": "UTC"}, capture_output=True, text=True).stdout
    return re.findall(r"Normalized form: (.*)", output) + re.findall(r"(?:elapse|#\d): \w+ (.*) UTC", output)


answers = {expression: observe(expression) for expression in re.split(r"[|\n]", EXPRESSIONS)}
print(json.dumps({"source": "systemd 252, by tools/probes/systemd-calendar.py", "base": BASE, "answers": answers}))
