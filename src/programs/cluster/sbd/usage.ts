/** What `-h` and wrong calls print: the options as they are, the explanations in our words. */
export const USAGE = `Shared storage fencing tool.
Syntax:
	sbd <options> <command> <cmdarguments>
Options:
-d <devname>	A disk with message slots (up to three; else those of the configuration)
-h		Shows this.
-n <node>	Name of this node, where it isn't the host name

-R		No realtime priority
-W		Uses the watchdog (watch)
-w <dev>	Another watchdog than /dev/watchdog (watch, test-watchdog)
-T		Leaves the watchdog's time as it is (watch)
-S <0|1>	1: no start while a fencing message waits here (watch)
-p <path>	Writes the process's number there (watch)
-v|-vv|-vvv	Says more

-1 <N>		Seconds until the watchdog resets the machine (create)
-2 <N>		Seconds to make sure that a slot is one's own (create)
-3 <N>		Seconds between looks at the slot (create)
-4 <N>		Seconds until a message counts as read (create)
-5 <N>		Warns when the watchdog wasn't fed for so many seconds (watch)
-C <N>		Seconds that the watchdog leaves for a crash dump
-I <N>		Seconds that a disk may take to answer
-s <N>		Seconds to wait for the disks at the start
-t <N>		Seconds before a failed watcher is started again (watch)
-F <N>		Failures of a watcher that are made good at once (watch)
-P		Looks at Pacemaker's health too (watch)
-Z		Only pretends to reset. Not for real clusters!
-r		What is done when time is up: noflush|flush, and reboot|crashdump|off
Commands:
create		Makes slots on the disks. What was on them is lost!
list		Shows the slots and their messages.
dump		Shows the disks' headers.
allocate <node>
		Gives a node its slot.
message <node> (test|reset|off|crashdump|clear|exit)
		Writes a message into a node's slot.
watch		Watches this node's slot until it is told to end.
query-watchdog	Shows the watchdogs of this machine.
test-watchdog	Has the watchdog reset this machine!
`;

/** The options, in getopt's notation. */
export const LETTERS = 'd:hn:RWw:TS:p:v1:2:3:4:5:C:I:s:t:F:PZr:';
