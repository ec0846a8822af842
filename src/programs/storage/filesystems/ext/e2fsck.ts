import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { harmless, optionList, unsimulated } from '../../../kit/options';
import { program, programName } from '../../../kit/program';
import { optionLines } from '../../../kit/usage';
import { RawDevice } from '../../storage-utils/raw-device';
import { type Found, filesystemOn, timeOf } from '../device';
import { orphansOf, repaired } from '../repair';
import { BAD_MAGIC, banner, cannotOpen, describeOccupant } from './messages';
import { hasKnownErrors, type Problem, problemsOf } from './problems';
import { FIRST_INODE, inodesOf, superblockOf, usedOf } from './superblock';

const OPTIONS = optionList(
  '-p, -a  repair what needs no question',
  '-n  change nothing',
  '-y  answer yes to all questions',
  '-f  check even what seems clean',
  unsimulated('-v'),
  '-V',
  harmless('-F  flush the buffers first'),
  unsimulated('-C FD', '-D', '-t'),
);
const USAGE = `Usage: e2fsck [-panyfvV] device\n\n${optionLines(OPTIONS)}`;
const [CORRECTED, UNCORRECTED, FAILED, MISUSED] = [1, 4, 8, 16];
const NOT_EXT = `
The superblock could not be read or does not describe a valid ext2/ext3/ext4
filesystem.  If the device is valid and it really contains an ext2/ext3/ext4
filesystem (and not swap or ufs or something else), then the superblock
is corrupt, and you might try running e2fsck with an alternate superblock:
    e2fsck -b 8193 <device>
 or
    e2fsck -b 32768 <device>

`;

/** Who answers the questions: the option of that letter, else the user. */
type Mode = 'p' | 'n' | 'y' | undefined;

class Check {
  readonly process: Process;
  readonly name: string;

  constructor(
    readonly disk: RawDevice,
    readonly found: Found,
    public mode: Mode,
  ) {
    this.process = disk.process;
    this.name = found.signature.label ?? disk.path;
  }

  #say(line: string): Promise<void> {
    return this.process.stdout.write(`${line}\n`);
  }

  async #agrees({ text, question, preened }: Problem): Promise<boolean> {
    if (this.mode === 'p' && preened) {
      await this.#say(`${this.name}: ${text}${preened}.`);
      return true;
    }
    if (this.mode === 'p') {
      await this.#say(`${this.name}: ${text.trimEnd()}`);
      refuse(
        `\n\n${this.name}: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY.\n\t(i.e., without -a or -p options)`,
        UNCORRECTED,
      );
    }
    await this.process.stdout.write(
      `${text}${question}${this.mode ? `? ${this.mode === 'y' ? 'yes' : 'no'}\n\n` : '<y>? '}`,
    );
    const answer = this.mode ?? (await this.process.stdin.readLine()) ?? 'n';
    if (answer === 'a') this.mode = 'y';
    return !/^n/i.test(answer);
  }

  async #write(filesystem: Found): Promise<void> {
    const failure = this.mode === 'n' ? undefined : await this.disk.write(filesystem);
    if (failure) refuse(`Error writing file system info: ${failure}`, FAILED);
  }

  /** The file system as it is after the five passes; undefined where a repair was declined. */
  async #passes(): Promise<Found | undefined> {
    const orphans = orphansOf(this.found, FIRST_INODE + 1, (number) => `#${number}`);
    let isWhole = true;
    for (const [index, [what, problems]] of Object.entries(problemsOf(this.found, orphans)).entries()) {
      if (this.mode !== 'p') await this.#say(`Pass ${index + 1}: Checking ${what}`);
      for (const problem of problems) if (!(await this.#agrees(problem))) isWhole = false;
    }
    return isWhole ? repaired(this.found, orphans, timeOf(this.process)) : undefined;
  }

  async run(isForced: boolean): Promise<number> {
    const { found, name } = this;
    const superblock = superblockOf(found);
    const now = timeOf(this.process);
    const available = Math.floor(this.disk.device.size / superblock.blockSize);
    if (superblock.blocks > available) {
      await this.#agrees({
        text: `The filesystem size (according to the superblock) is ${superblock.blocks} blocks\nThe physical size of the device is ${available} blocks\nEither the superblock or the partition table is likely to be corrupt!\n`,
        question: 'Abort',
      });
      return FAILED;
    }
    const isDirty = found.writers.length > 0;
    if (isDirty && superblock.journal > 0) {
      await this.#say(
        this.mode === 'n'
          ? 'Warning: skipping journal recovery because doing a read-only filesystem check.'
          : `${name}: recovering journal`,
      );
      await this.#write({ ...found, writers: [] });
    }
    const age = (now - superblock.checked) / 1000;
    const reason = [
      hasKnownErrors(found) && 'contains a file system with errors',
      isDirty && superblock.journal === 0 && 'was not cleanly unmounted',
      superblock.interval > 0 &&
        age >= superblock.interval &&
        `has gone ${Math.floor(age / 86400)} days without being checked`,
    ].find(Boolean);
    const counts = (filesystem: Found, remark = '') => {
      const { inodes, blocks } = usedOf(filesystem);
      return `${inodes}/${inodesOf(superblock)} files${remark}, ${blocks}/${superblock.blocks} blocks`;
    };
    if (!isForced) await this.#say(reason ? `${name} ${reason}, check forced.` : `${name}: clean, ${counts(found)}`);
    if (!isForced && !reason) return 0;
    const whole = await this.#passes();
    if (whole)
      await this.#write({ ...whole, superblock: { ...superblock, checked: now, checkedGeneration: whole.generation } });
    const hadErrors = hasKnownErrors(found) || found.wrongBitmap !== undefined;
    if (hadErrors && this.mode !== 'p')
      await this.#say(
        `\n${name}: ${whole ? '***** FILE SYSTEM WAS MODIFIED *****' : '********** WARNING: Filesystem still has errors **********\n'}`,
      );
    await this.#say(`${name}: ${counts(whole ?? found, ' (0.0% non-contiguous)')}`);
    return whole ? (hadErrors ? CORRECTED : 0) : UNCORRECTED;
  }
}

export const e2fsck = program({ options: OPTIONS, usage: USAGE, status: MISUSED }, async (process, given) => {
  const { stdin, stdout, stderr } = process;
  const program = programName(process);
  const [mode, second] = (['p', 'n', 'y'] as const).filter(given.has);
  if (second) refuse('e2fsck: Only one of the options -p/-a, -n or -y may be specified.', FAILED);
  if (given.has('V')) return stderr.write(banner(process, 'e2fsck'));
  const [path = refuse(USAGE.trimEnd(), MISUSED)] = given.operands;
  if (mode !== 'p') await stderr.write(banner(process, 'e2fsck'));
  const disk = await RawDevice.open(
    process,
    path,
    (reason, code) => cannotOpen(program, path, reason) + (code === 'ENOENT' ? '\nPossibly non-existent device?' : ''),
    FAILED,
  );
  if (disk.isBusy) {
    await stdout.write(`${mode === 'n' ? 'Warning!  ' : ''}${path} is ${disk.isMounted ? 'mounted' : 'in use'}.\n`);
    if (mode !== 'n') refuse('e2fsck: Cannot continue, aborting.\n\n', FAILED);
  }
  if (!mode && !(stdin.isTerminal && stdout.isTerminal))
    refuse('e2fsck: need terminal for interactive repairs', FAILED);
  const found = filesystemOn(disk, 'ext');
  if (found) return new Check(disk, found, mode).run(given.has('f'));
  await stdout.write(`ext2fs_open2: ${BAD_MAGIC}\n${program}: Superblock invalid, trying backup blocks...\n`);
  await stderr.write(`${cannotOpen(program, path, BAD_MAGIC)}\n`);
  await stdout.write(NOT_EXT + describeOccupant(disk));
  return FAILED;
});
