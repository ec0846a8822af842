import { RELEASE } from '../kernel/release';
import { CliError, reportCliError } from './cli-error';

interface Command {
  /** The usage lines, without the leading `quorate`. */
  readonly synopsis: readonly string[];
  readonly does: string;
  /** Explains the options and arguments. */
  readonly help: string;
  readonly run: (args: readonly string[]) => Promise<number>;
}

const COMMANDS: Readonly<Record<string, Command>> = {
  run: {
    synopsis: [
      'run [--check] [--world NAME | --from FILE...] [--tools NAME] [--seed N] [--effects] [--save FILE] FILE|-',
    ],
    does: 'plays a transcript in a simulated world',
    help: `Each line of FILE is "node1# command", "wait# 30" or "fault# {kind: heal}", as in a lab's scripts,
or JSON: {"node":"node1","cmd":"hostname"}, {"wait":30},
{"fault":{"kind":"power","machine":"node2","action":"off"}}. Prints a JSON line a step, and one for each danger that arises.

  --check       prints as a terminal would, and exits with 1 at the first unexpected failure or danger.
                FILE may also be Markdown or a terminal's log. Without --world or --from, the machines that it names are built
  --world NAME  begins in this world: bare (machines just installed), ready (prepared for a cluster), ...
                A name that ends in .json or .gz is a saved world, which goes on with its own random numbers.
                One that ends in .yaml describes your own machines
  --from FILE   begins in a copy of a real cluster: its report, CIB or corosync.conf. May be repeated.
                Lists the stand-ins and assumptions on stderr, and ends with a line of the configuration's changes, if any
  --tools NAME  course (pcs 0.11.5, Pacemaker 2.1.5; the default) or current (pcs 0.12, Pacemaker 3.0).
                A copy of Pacemaker 3 defaults to current, and a world saved with it keeps it
  --seed N      seed of the random generator, a whole number
  --effects     adds "effects" to each step: what it changed, where, and whether that holds after a reboot
  --save FILE   writes the world at the end, gzipped: the page imports it, and a lab can start in it`,
    run: async (args) => (await import('./run')).runCommand(args),
  },
  stress: {
    synopsis: [
      'stress [--world NAME | --from FILE...] [--tools NAME] [--seed N] [--strict] [--pairs] [--search [--budget N]] [--jobs N] [--language ko] [--full] [--json] [FILE|-]',
    ],
    does: 'tries the common faults on a cluster',
    help: `Plays the transcript in FILE as "run" does, then tries each fault on a copy of the cluster.
Exits with 0 without findings, 1 with findings, and 2 for bad input.

  --world NAME   begins in this world, such as ready or after-nfs (default bare), or on the machines of FILE.yaml
  --from FILE    begins in a copy of a real cluster: its report, CIB or corosync.conf. May be repeated
  --tools NAME   course or current, as for "run"
  --seed N       seed of the random generator, a whole number
  --strict       exits with 3 if there is no finding, but something could not be judged
  --pairs        also tries pairs of faults
  --search       then tries a second fault, or a repair, at each moment of a recovery. Ctrl-C ends it early, with status 130
  --budget N     the number of schedules that the search tries (default 1500)
  --jobs N       runs so many scenarios at once (default: one a core, at most 16)
  --language ko  prints in Korean
  --full         prints every scenario and effect, what happened, and all of pcs status
  --json         prints a JSON line for each scenario, and one for the search`,
    run: async (args) => (await import('./stress')).stressCommand(args),
  },
  incident: {
    synopsis: ['incident FILE... [--json | --markdown] [--logs] [--language ko]'],
    does: 'tells what happened in a real cluster, and why',
    help: `FILE is the archive of "pcs cluster report" or crm_report, a sosreport (tar with bzip2, gzip, xz or none, or zip), a folder,
a scheduler input such as pe-input-6.bz2, a CIB, a log, corosync.conf, crm_mon's XML, or - for standard input.
It may also hold the text of "pcs status", crm_mon, "pcs config" and "crm configure show", with prompts and log lines.
Prints a summary with its evidence, then each input's events and decisions with their reasons. Recognised passwords are masked.
Exits with 0, and with 2 for bad input.

  --json         prints one JSON object
  --markdown     prints the summary as a report to pass on, with unknown words and values masked
  --logs         adds the nodes' logs, merged
  --language ko  prints in Korean`,
    run: async (args) => (await import('./incident')).incidentCommand(args),
  },
  lab: {
    synopsis: [
      'lab list [--labs DIR] [--json]',
      'lab new FOLDER [--template NAME]',
      'lab import FILE [--output FOLDER] [--world NAME|FILE.yaml] [--nodes NAMES] [--tasks]',
      'lab check [ID|FOLDER|ZIP...] [--labs DIR] [--student NAME] [--tools NAME] [--only DEMANDS] [--step IDS] [--all-mutants] [--strict] [--json]',
      'lab explain ID|FOLDER|ZIP SCRIPT|RESULT [--labs DIR] [--student NAME] [--tools NAME] [--json]',
      'lab changes ID|FOLDER|ZIP SCRIPT|RESULT [--labs DIR] [--student NAME] [--tools NAME] [--json]',
      'lab pack FOLDER [--output FILE] [--link PAGE [--tools NAME]] [--no-student-edition]',
      'lab serve FOLDER [--host ADDRESS] [--port N]',
    ],
    does: 'lists, makes, proves, packs and serves labs',
    help: `import makes a lab of an exercise in Markdown, or of a terminal's transcript, and exits with 1 if a line or the result fails.
check proves that a lab is solvable and that its grading can fail. pack makes a zip or a link for students, without the solutions.
serve shows a folder's lab in the page, as it is at each reload.
explain tells what fails in a script or a student's result, its cause if one is known, and the next hint.
It exits with 1 if something fails.
changes lists the lasting changes of a script or result that neither the lab's text nor its solution makes, and cautions.

  --labs DIR       looks for labs in this folder instead of the course's
  --json           prints a JSON line for each lab
  --only DEMANDS   proves only these, with commas between them: nothing, solution, expressions, omission, near-miss,
                   requirement, misconception, hints, exam, offer, symptom, spelling, harm, typo, variant, option,
                   weakening, variables, tools
  --step IDS       proves only these steps of a lab with steps, with commas between them
  --all-mutants    tries every mutant of the solutions instead of two of each kind
  --strict         fails on warnings too
  --template NAME  promises (default), small, failover, repair or test
  --student NAME   proves the lab with that student's values of its variables
  --tools NAME     course or current: the tool set of the proof or the link, unless the lab names its own
  --output FILE    the zip; default ID-student.zip. For import, the new folder; default the file's name
  --world NAME     plays the imported exercise on that start world's machines; by default it gets its own,
                   which FILE.yaml can describe
  --nodes NAMES    the imported exercise's nodes, with commas between them
  --tasks          hides the imported commands that change something from students
  --link PAGE      prints a link to the page at that address, with the lab in it
  --no-student-edition
                   packs the lab with its solutions, as ID.zip; --student-edition is the default
  --language ko    prints errors, and field descriptions for editors, in Korean`,
    run: async (args) => (await import('./lab')).labCommand(args),
  },
  drill: {
    synopsis: [
      'drill list [--topic NAME] [--causes DIR] [--json]',
      'drill new FOLDER --seed N [--topic NAME] [--difficulty NAME] [--cause ID] [--base NAME] [--causes DIR]',
      'drill set FOLDER --seed N [--topic NAME] [--difficulty NAME] [--causes DIR]',
      'drill check [CAUSE...] [--seed N] [--count N] [--topic NAME] [--difficulty NAME] [--base NAME] [--causes DIR] [--tools NAME] [--json]',
    ],
    does: 'lists, makes and proves troubleshooting drills',
    help: `list prints the causes. new writes one drill as a lab, and set a lab that draws a drill for each student.
check proves each named cause, or every cause, alone on each of its bases. With --count it proves drawn drills instead.

  --seed N           a whole number; the same options give the same drill (check: default 1)
  --topic NAME       membership, quorum, fencing, constraints, agents, iscsi, lvm, gfs2, drbd, nfs, postgresql, guests or keepalived
  --difficulty NAME  beginner, intermediate or advanced
  --cause ID         the first cause
  --base NAME        the cluster: web, pair, san, nfs, gfs2, drbd, postgres, guest or keepalived
  --causes DIR       adds the causes in this folder's .yaml files
  --tools NAME       course (default) or current: the tool set of the proof
  --count N          proves the drills of so many seeds, from --seed on
  --json             prints a JSON line for each cause or proof
  --language ko      prints titles and errors in Korean`,
    run: async (args) => (await import('./drill')).drillCommand(args),
  },
  task: {
    synopsis: [
      'task list [--skill NAMES] [--kinds DIR] [--json]',
      'task new FOLDER --seed N [--kind ID] [--skill NAMES] [--exam] [--minutes N] [--kinds DIR] [--edition N]',
      'task check [KIND...] [--seed N] [--count N] [--skill NAMES] [--exam] [--minutes N] [--only DEMANDS] [--kinds DIR] [--edition N] [--tools NAME] [--json]',
    ],
    does: 'lists, makes and proves tasks and drawn exams',
    help: `list prints the kinds of task. new writes one task as a lab.
check proves each requirement of each named kind, or of every kind, on each of its bases.

  --seed N        a whole number; the same kind and seed give the same task (check: default 1)
  --kind ID       the kind of the task
  --skill NAMES   skills as list prints them, separated by commas
  --exam          new writes a lab that draws an exam for each student; check proves drawn exams
  --minutes N     the length of the exam, from 20 to 180 (default 60)
  --kinds DIR     adds the kinds in this folder's .yaml files
  --edition N     draws as the links of that edition do (default: the latest)
  --count N       proves each with so many seeds, from --seed on
  --only DEMANDS  some of solution, alternative, nothing, mistake and other-requirement, separated by commas
  --tools NAME    course (default) or current: the tool set of the proof
  --json          prints a JSON line for each kind or proof, with what each attempt was told
  --language ko   prints titles and errors in Korean`,
    run: async (args) => (await import('./task')).taskCommand(args),
  },
  grade: {
    synopsis: [
      'grade LAB RESULT... [--csv|--json] [--regrade] [--limit SECONDS] [--jobs N] [--language ko]',
      'grade --gradebook [--course COURSE] [--roster FILE] [--class FILE] [RESULT...] [--csv|--json]',
    ],
    does: "replays and grades students' results",
    help: `LAB is a lab of the course, a folder, a zip or the link of a drill, task or exam. RESULT is a code, a result file, any file with codes in it
(text, mail, .xlsx, zip), a folder of those, or - for standard input.
For a lab with steps, such as whole-course, it prints a gradebook with a column for each exercise. One exercise is LAB--STEP.
Exits with 0 if every result was graded, 1 if one is refused, pending or not verified, and 2 for bad input.

  --gradebook      grades each result by its own lab, and prints students by activities. The next three imply it
  --course COURSE  your course: its file, folder, zip or link
  --roster FILE    the students, as CSV or .xlsx
  --class FILE     starts from a gradebook's backup, or the file of a class server, and keeps its grades
  --csv            prints the class page's CSV
  --json           prints a JSON line for each result, or for each student of a gradebook
  --regrade        grades results of other revisions by this lab's goals
  --limit SECONDS  time for each replay, after which it is pending (default: 60, then 240, then 960)
  --jobs N         grades so many results at once (default: one a core, at most 4)
  --language ko    prints in Korean`,
    run: async (args) => (await import('./grade')).gradeCommand(args),
  },
  package: {
    synopsis: ['package scorm|cmi5 LAB [-o FILE] [--tools NAME] [--no-student-edition]'],
    does: 'packs a lab and the page for an LMS',
    help: `LAB is a lab of the course, a folder or a zip; scorm is SCORM 1.2.

  -o, --output FILE  default ID-scorm.zip or ID-cmi5.zip
  --tools NAME       course or current: the tool set that students begin with
  --no-student-edition
                     includes the lab's solutions; --student-edition is the default`,
    run: async (args) => (await import('./package')).packageCommand(args),
  },
  serve: {
    synopsis: [
      'serve [--class FILE] [--host ADDRESS] [--port N] [--name HOST] [--cert FILE --key FILE] [--language ko]',
    ],
    does: 'serves the page, or a live class',
    help: `  --class FILE    collects and grades students' work in this SQLite file, which is created if it is missing
  --language ko   prints in Korean
  --cert FILE     serves HTTPS with this certificate chain (PEM)
  --key FILE      the certificate's private key (PEM, without a passphrase)
  --host ADDRESS  listens there (default 127.0.0.1, this computer alone; 0.0.0.0 is for classrooms)
  --name HOST     the host in the printed links, which the certificate must be valid for
  --port N        default 4173; 0 takes a free one`,
    run: async (args) => (await import('./serve')).serveCommand(args),
  },
  support: {
    synopsis: ['support [NAME...] [--json]'],
    does: 'tells what works, is harmless or is not simulated',
    help: `NAME is part of the name of a command, verb, option, package, unit, agent, parameter, property or setting. Several
words narrow the search: quorate support curl --retry. Without a name it counts all of them.

  --json  prints a JSON line for each entry`,
    run: async (args) => (await import('./support')).supportCommand(args),
  },
  conformance: {
    synopsis: ['conformance AREA --data DIR [--tools NAME] [--json] [--failures N] [--filter TEXT] [--no-aids]'],
    does: 'replays recordings of the real tools',
    help: `AREA is scheduler, pcs, cluster or another; the command lists them all if none is given.

  --data DIR     where the recordings are
  --tools NAME   course (default) or, in some areas, current: the tool set with which the recordings were made
  --failures N   shows so many differences
  --filter TEXT  only cases whose name contains it; may be repeated
  --no-aids      replays without election winners, timings and unrecorded steps taken from the recordings`,
    run: async (args) => (await import('./conformance-command')).conformanceCommand(args),
  },
  bench: {
    synopsis: ['bench [NAME...] [--data DIR] [--json]'],
    does: 'measures the engine',
    help: '  --data DIR  recordings that some benchmarks need',
    run: async (args) => (await import('./bench')).benchCommand(args),
  },
};

const synopses = (commands: readonly Command[]) =>
  commands
    .flatMap(({ synopsis }) => synopsis)
    .map((line, at) => `${at === 0 ? 'Usage:' : '      '} quorate ${line}\n`)
    .join('');

function usage(): string {
  const lines = Object.entries(COMMANDS).map(([name, { does }]) => `  ${name.padEnd(12)} ${does}\n`);
  return `${synopses(Object.values(COMMANDS))}\n${lines.join('')}\nquorate COMMAND --help explains a command. quorate --version prints the release.\n`;
}

const helpOf = (command: Command) => `${synopses([command])}\nIt ${command.does}.\n\n${command.help}\n`;

/** Each subcommand with what its `--help` prints. */
export const helpScreens = (): [name: string, screen: string][] =>
  Object.entries(COMMANDS).map(([name, command]) => [name, helpOf(command)]);

const isHelp = (word: string | undefined) => word === '-h' || word === '--help';

/** Runs the `quorate` command. Returns the exit status: 0 for success, 1 for failure, 2 for a usage error. */
export async function main(argv: readonly string[]): Promise<number> {
  const [name, ...rest] = argv;
  if (name === undefined || isHelp(name)) {
    process.stdout.write(usage());
    return name === undefined ? 2 : 0;
  }
  if (name === '--version' || name === '-V') {
    process.stdout.write(`quorate ${RELEASE}\n`);
    return 0;
  }
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  try {
    if (!command) throw new CliError(`there is no command "${name}"\n\n${usage()}`);
    if (rest.some(isHelp)) {
      process.stdout.write(helpOf(command));
      return 0;
    }
    return await command.run(rest);
  } catch (error) {
    return reportCliError(error);
  }
}
