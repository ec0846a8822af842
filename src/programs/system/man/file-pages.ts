/** Pages of files and text, in the short form that page.ts reads. */
export const filePages = `awk 1 work on lines and their fields
$ awk [-F fs] [-v var=value] 'program' [file...]
$ awk [-F fs] -f progfile [file...]
A program is a list of pattern { action }. For each line whose pattern holds the action runs; $1, $2 … are its fields, $0 is the line, NF the number of fields, NR that of the line. BEGIN and END run before and after.
% awk -F: '$3 >= 1000 {print $1}' /etc/passwd
% awk '{n[$1]++} END {for (k in n) print k, n[k]}' file
> sed(1), grep(1)

bash 1 the shell: runs commands
$ bash [options] [command_string | file]
Reads commands, expands variables, patterns and $(commands) in them, connects them by pipes and redirections, and runs them. help lists what it can do by itself.
-c string	run a string
-n	only check a script
-x	print each command before it runs

cat 1 print files one after the other
$ cat [OPTION]... [FILE]...
-n	number the lines
-A	show tabs, line ends and invisible characters
-s	several empty lines become one

chmod 1 change who may do what with a file
$ chmod [OPTION]... MODE[,MODE]... FILE...
$ chmod [OPTION]... OCTAL-MODE FILE...
Letters: u, g, o, a (owner, group, others, all), then + - or =, then r, w, x. Octal: 4 read, 2 write, 1 execute, added up for owner, group and others.
-R	also everything below
% chmod 750 script; chmod g+w,o= file
> chown(1)

chown 1 change owner and group
$ chown [OPTION]... [OWNER][:[GROUP]] FILE...
-R	also everything below
% chown hacluster:haclient /var/lib/pacemaker

cp 1 copy files
$ cp [OPTION]... SOURCE... DIRECTORY
-r	folders with all that is in them
-a	the same, keeping owners, modes and times
-i	ask before something is overwritten
> mv(1)

cut 1 take columns out of lines
$ cut OPTION... [FILE]...
-d C -f LIST	fields between a character
-c LIST	characters by their place
% cut -d: -f1,3 /etc/passwd

date 1 print the time, or work with dates
$ date [OPTION]... [+FORMAT]
-d TEXT	another moment: 'yesterday', '2 hours ago', '2023-05-08 10:00'
% date '+%Y-%m-%d %H:%M'

dd 1 copy blocks
$ dd [OPERAND]...
if=FILE, of=FILE	from where, to where
bs=BYTES, count=N	size and number of blocks
% dd if=/dev/zero of=disk.img bs=1M count=100

df 1 how full file systems are
$ df [OPTION]... [FILE]...
-h	sizes for people
-T	with the type of file system
> du(1)

diff 1 show what differs between two files
$ diff [OPTION]... FILES
Status 0: nothing; 1: something; 2: trouble.
-u	with lines around, as patches have it
-r	whole folders
-q	only whether

du 1 how much room files take
$ du [OPTION]... [FILE]...
-s	only the sum
-h	sizes for people

find 1 look for files
$ find [-H] [-L] [-P] [starting-point...] [expression]
-name PATTERN	by name
-type f|d|l	files, folders, links
-mtime -1	changed within a day
-size +10M	larger than that
-exec COMMAND {} \\;	do something with each
% find /etc -name '*.conf' -mtime -1
> xargs(1)

grep 1 print the lines that match
$ grep [OPTION]... PATTERNS [FILE]...
Status 0: found; 1: not found; 2: trouble.
-i	upper and lower case are the same
-v	the lines that don't match
-r	all files below a folder
-n	with line numbers
-E	extended expressions: a|b, (…)+
-A N, -B N	with N lines after or before
-c, -l, -o	count; only file names; only what matched

gzip 1 make files smaller, and back
$ gzip [OPTION]... [FILE]...
$ gunzip [OPTION]... [FILE]...
-k	keep the original
-d	unpack
-c	print instead of writing a file
> tar(1)

head 1 print the beginning of files
$ head [OPTION]... [FILE]...
-n N	so many lines (10 where nothing is said); -N: all but the last N
-c N	so many bytes
> tail(1)

jq 1 take JSON apart
$ jq [options] filter [files...]
. is the input, .a.b a value in it, .[] each element; | hands results on.
-r	texts without quotes
-c	each result on one line
% pcs status --output-format=json | jq .

less 1 read text page by page
$ less [options] [file]...
Space goes on, b back, /text searches, n finds the next, G goes to the end, q leaves.
-N	number the lines
+F	follow a growing file

ln 1 give a file another name
$ ln [OPTION]... TARGET LINK_NAME
-s	a symbolic link: a name that leads to another name
-f	in the place of what is there

ls 1 list files
$ ls [OPTION]... [FILE]...
-l	with mode, owner, size and time
-a	also names that begin with a dot
-t, -S, -r	by time, by size, backwards
-h	sizes for people
-R	also everything below

man 1 read this manual
$ man [section] page...
$ man -k keyword
Sections: 1 commands, 5 files, 7 other things, 8 commands for administrators.

mkdir 1 make folders
$ mkdir [OPTION]... DIRECTORY...
-p	with those above; no matter if it is there

mv 1 move or rename files
$ mv [OPTION]... SOURCE... DIRECTORY
-i	ask before something is overwritten
-n	never overwrite

nano 1 edit a text
$ nano [options] [[+line] file]...
^O writes the file, ^X leaves, ^W searches. The keys stand at the bottom.

rm 1 remove files
$ rm [OPTION]... [FILE]...
What is removed doesn't come back.
-r	folders with all that is in them
-f	don't ask, don't complain about what isn't there

sed 1 change text as it passes
$ sed [OPTION]... {script} [input-file]...
s/old/new/g	replace
/x/d, 3d	delete lines
/x/a text	add a line behind
-n … p	print only what is asked for
-i[SUFFIX]	change the file itself, keeping the old one under its name with a suffix
% sed -i.bak 's/^SELINUX=.*/SELINUX=permissive/' /etc/selinux/config

sort 1 put lines in order
$ sort [OPTION]... [FILE]...
-n	by number
-r	backwards
-u	each line once
-k N -t C	by a field; what stands between fields
> uniq(1)

tail 1 print the end of files
$ tail [OPTION]... [FILE]...
-n N	so many lines; +N: from line N on
-f	go on printing what is added
> head(1)

tar 1 many files in one
$ tar [OPTION...] [FILE]...
-c, -x, -t	make, unpack, list
-f FILE	the archive
-z	packed with gzip
-v	say what is done
-C DIR	go there first
% tar czf etc.tar.gz /etc

tee 1 print and write at once
$ tee [OPTION]... [FILE]...
-a	add to the files

touch 1 make an empty file, or change a file's time
$ touch [OPTION]... FILE...
-d TEXT	another time than now

tr 1 replace or delete characters
$ tr [OPTION]... SET1 [SET2]
-d	delete those of the set
-s	runs of one character become one
% tr a-z A-Z < file

uniq 1 leave out lines that repeat the one before
$ uniq [OPTION]... [INPUT [OUTPUT]]
Sort first, as only neighbours are compared.
-c	how often each came
-d	only those that came more than once

vi 1 edit a text
$ vi [options] [file ..]
i begins to insert, Esc ends it. :w writes, :q leaves, :q! leaves without writing. dd deletes a line, u undoes, /text searches.
> nano(1)

git 1 keep the history of files
$ git [-C PATH] COMMAND [ARGUMENTS]
git --help lists the commands, git COMMAND -h the options of one. Other repositories are reached by a path only.
% git init; git add corosync.conf; git commit -m 'Before the change'
% git diff

rsync 1 make files here or on another machine the same as others
$ rsync [OPTION]... [HOST:]SOURCE... [HOST:]DESTINATION
A slash at the end of a source means what is in that folder. The other machine needs rsync too.
-a	with all below, and with links, modes, owners and times
-n	change nothing; with -v it tells what would be done
--delete	remove what the source doesn't have
% rsync -av /var/www/html/ node2:/var/www/html

tmux 1 several terminals in one, which go on when nobody looks
$ tmux [new [-s NAME] | attach [-t NAME] | ls | COMMAND]
Its keys follow Ctrl-B. tmux list-keys and tmux list-commands show all.
c, n, p	a new window, the next one, the previous one
", %	split a pane; arrows go to another one
[	scroll back, until q
d	leave the session running
% tmux setw synchronize-panes on

wc 1 count lines, words and bytes
$ wc [OPTION]... [FILE]...
-l	only lines

xargs 1 make arguments of what comes in
$ xargs [options] [command [initial-arguments]]
-n N	so many for each command
-I{}	one at a time, where {} stands
-0	items end with a zero byte, as find -print0 has them
`;
