"""Records what vim makes of a text after some keys. A final x shows where the cursor was."""
import json
import pathlib
import subprocess
import tempfile

TEXT = "one two three\nf(a, (b), [c]) {\n  <x> y\n}\nlast line\n"
KEYS = """wyyx wyjx jwykx wwybx wlyiwx wywP wy$P wYp Gyyp wvlyx wvhhyx wvjyP VjyGp jVkyx l\x16jlyP w"ayw"Ayw"aP yw"_yyP ywdd"0P jyipx
jfadi( jfbda( jf[di( jfcdi[ jf(di( jf)di( jjda{ jjfxdi< jfaci(z\x1b jfayi(x Gdi( jdi(
iab\x1bj0. cwab\x1bw. oab\x1b. Oab\x1b. 3iab\x1b Aa\rb\x1bj. iabc\x08\x1bj0. \x16jjIab\x1b \x16jIab\x1bjj. \x16jIab\x1bjj0. ccab\x1bj. Rab\x1bj0. sab\x1bw. iab\x1bu
$jjjjx $:2\rjx wdwujx vld. A\x0f0ab\x1b"""

results = {}
with tempfile.TemporaryDirectory() as folder:
    file = pathlib.Path(folder, "file")
    script = pathlib.Path(folder, "keys")
    for keys in KEYS.replace("\n", " ").split(" "):
        file.write_text(TEXT)
        script.write_text(keys + "\x1b:wq\r")
        command = ["vim", "-N", "-u", "NONE", "-i", "NONE", "-n", "--not-a-term", "--cmd", "set noesckeys nofsync", "-s", script, file]
        subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=True)
        results[keys] = file.read_text()
print(json.dumps({"source": "vim 9.0, by tools/probes/vim.py", "text": TEXT, "results": results}))
