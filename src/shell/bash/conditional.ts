import type { TestExpression } from 'unbash';
import { entryOf } from '../../kernel/records';
import { FileError, fileSize, pathFrom, permitted, stat } from '../../machine/files';
import type { Inode } from '../../world/file';
import { posixRegex, RegexError } from '../posix-regex';
import { ExpansionError } from './errors';
import { expandPattern, expandRegExp, expandText } from './expand';
import { orderOf } from './glob';
import { matchesPattern } from './pattern';
import type { Shell } from './shell';
import { tracePrefix, writeTrace } from './trace';

export const UNARY = new Set([
  '-a',
  '-b',
  '-c',
  '-d',
  '-e',
  '-f',
  '-g',
  '-h',
  '-k',
  '-p',
  '-r',
  '-s',
  '-t',
  '-u',
  '-w',
  '-x',
  '-G',
  '-L',
  '-N',
  '-O',
  '-S',
  '-z',
  '-n',
  '-o',
  '-v',
  '-R',
]);
export const BINARY = new Set([
  '=',
  '==',
  '!=',
  '<',
  '>',
  '-eq',
  '-ne',
  '-lt',
  '-le',
  '-gt',
  '-ge',
  '-nt',
  '-ot',
  '-ef',
]);

/** Runs `[[ … ]]`. Gives its status. */
export async function runTest(shell: Shell, expression: TestExpression): Promise<number> {
  try {
    return (await evaluateTest(shell, expression)) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestError)) throw error;
    if (error.message !== '') await shell.error(error.message);
    return error.status;
  }
}

class TestError extends Error {
  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

async function evaluateTest(shell: Shell, node: TestExpression): Promise<boolean> {
  switch (node.type) {
    case 'TestGroup':
      return evaluateTest(shell, node.expression);
    case 'TestNot': {
      const value = await evaluateTest(shell, node.operand);
      return node.negations.length % 2 === 1 ? !value : value;
    }
    case 'TestLogical': {
      let value = node.operator === '&&';
      for (const operand of node.operands) {
        value = await evaluateTest(shell, operand);
        if (value !== (node.operator === '&&')) return value;
      }
      return value;
    }
    case 'TestUnary': {
      const operand = await expandText(shell, node.operand);
      await trace(shell, `${node.operator} ${operand === '' ? "''" : operand}`);
      if (needsServer(shell, node.operator, operand)) await shell.process.awaitLookup(operand);
      return unaryTest(shell, node.operator, operand);
    }
    case 'TestBinary':
      return evaluateBinary(shell, node);
  }
}

async function trace(shell: Shell, text: string): Promise<void> {
  if (shell.options.has('xtrace')) await writeTrace(shell, `${tracePrefix(shell)}[[ ${text} ]]\n`);
}

async function evaluateBinary(shell: Shell, node: Extract<TestExpression, { type: 'TestBinary' }>): Promise<boolean> {
  const left = await expandText(shell, node.left);
  const shown = left === '' ? "''" : left;
  switch (node.operator) {
    case '=':
    case '==':
    case '!=': {
      const pattern = await expandPattern(shell, node.right);
      await trace(shell, `${shown} ${node.operator} ${pattern === '' ? "''" : pattern}`);
      const matches = matchesPattern(left, pattern, {
        extended: true,
        ignoreCase: shell.shopts.has('nocasematch'),
      });
      return matches === (node.operator !== '!=');
    }
    case '=~':
      return matchRegExp(shell, left, await expandRegExp(shell, node.right));
    case '-eq':
    case '-ne':
    case '-lt':
    case '-le':
    case '-gt':
    case '-ge': {
      const right = await expandText(shell, node.right);
      await trace(shell, `${shown} ${node.operator} ${right}`);
      try {
        return compareNumbers(node.operator, shell.evaluate(left), shell.evaluate(right));
      } catch (error) {
        if (error instanceof ExpansionError && !error.fatal) throw new TestError(`[[: ${error.message}`, 1);
        throw error;
      }
    }
    default: {
      const right = await expandText(shell, node.right);
      await trace(shell, `${shown} ${node.operator} ${right === '' ? "''" : right}`);
      if (node.operator === '<') return orderOf(shell)(left, right) < 0;
      if (node.operator === '>') return orderOf(shell)(left, right) > 0;
      return fileComparison(shell, node.operator, left, right);
    }
  }
}

/** `=~`: POSIX extended regular expressions, and BASH_REMATCH. */
async function matchRegExp(shell: Shell, text: string, source: string): Promise<boolean> {
  let regExp: RegExp;
  try {
    regExp = posixRegex(source, { extended: true, regcomp: true, ignoreCase: shell.shopts.has('nocasematch') });
  } catch (error) {
    if (!(error instanceof RegexError)) throw error;
    throw new TestError('', 2);
  }
  await trace(shell, `${text} =~ ${source}`);
  const match = regExp.exec(text);
  const variable = shell.vars.ensureIn('global', 'BASH_REMATCH');
  variable.value = { kind: 'indexed', items: new Map((match ?? []).map((group, index) => [index, group ?? ''])) };
  return match !== null;
}

export function compareNumbers(operator: string, a: bigint, b: bigint): boolean {
  switch (operator) {
    case '-eq':
      return a === b;
    case '-ne':
      return a !== b;
    case '-lt':
      return a < b;
    case '-le':
      return a <= b;
    case '-gt':
      return a > b;
    default:
      return a >= b;
  }
}

function statOf(shell: Shell, path: string, follow = true): Inode | undefined {
  if (path === '') return undefined;
  const stream = /^\/dev\/(?:fd\/(\d+)|std(in|out|err))$/.exec(path);
  try {
    const full = pathFrom(shell.process.cwd, path);
    return stat(shell.process.machine, full, { as: shell.process.credentials, follow });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (!stream) return undefined;
    const fd = stream[1] === undefined ? ['in', 'out', 'err'].indexOf(stream[2] ?? '') : Number(stream[1]);
    if (!shell.process.fd(fd)) return undefined;
    return { kind: 'character', mode: 0o620, uid: 0, gid: 0, mtime: 0, major: 136, minor: 0 };
  }
}

const NOT_ON_FILES = new Set(['-z', '-n', '-o', '-v', '-R', '-t']);

/** Whether a test may have to ask an NFS server. A client answers from its cache for the names that it knows. */
export function needsServer(shell: Shell, operator: string, operand: string): boolean {
  const isOnFile = UNARY.has(operator) && !NOT_ON_FILES.has(operator) && operand !== '';
  return isOnFile && shell.process.hasShares && !statOf(shell, operand, false);
}

export function unaryTest(shell: Shell, operator: string, operand: string): boolean {
  switch (operator) {
    case '-z':
      return operand === '';
    case '-n':
      return operand !== '';
    case '-o':
      return shell.options.has(operand);
    case '-v':
      return isSet(shell, operand);
    case '-R':
      return shell.vars.direct(operand)?.reference === true;
    case '-t':
      return shell.running.fds.get(Number(operand))?.isTerminal === true && /^\d+$/.test(operand);
    case '-L':
    case '-h':
      return statOf(shell, operand, false)?.kind === 'symlink';
    default:
      return fileTest(shell, operator, statOf(shell, operand));
  }
}

function isSet(shell: Shell, target: string): boolean {
  const match = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(target);
  if (!match) return shell.parameter(target) !== undefined;
  const [, name = '', subscript = ''] = match;
  if (subscript === '@' || subscript === '*') return shell.elementsOf(name).length > 0;
  return shell.elementAt(name, subscript) !== undefined;
}

const KINDS: Readonly<Record<string, Inode['kind']>> = {
  '-b': 'block',
  '-c': 'character',
  '-d': 'directory',
  '-f': 'file',
  '-p': 'fifo',
  '-S': 'socket',
};

function fileTest(shell: Shell, operator: string, inode: Inode | undefined): boolean {
  if (!inode) return false;
  const { credentials } = shell.process;
  if (entryOf(KINDS, operator)) return inode.kind === entryOf(KINDS, operator);
  switch (operator) {
    case '-r':
      return permitted(inode, credentials, 4);
    case '-w':
      return permitted(inode, credentials, 2);
    case '-x':
      return permitted(inode, credentials, 1);
    case '-s':
      return fileSize(inode) > 0;
    case '-g':
      return (inode.mode & 0o2000) !== 0;
    case '-u':
      return (inode.mode & 0o4000) !== 0;
    case '-k':
      return (inode.mode & 0o1000) !== 0;
    case '-O':
      return inode.uid === credentials.uid;
    case '-G':
      return inode.gid === credentials.gid;
    case '-N':
      return false;
    default:
      return true;
  }
}

export function fileComparison(shell: Shell, operator: string, left: string, right: string): boolean {
  const a = statOf(shell, left);
  const b = statOf(shell, right);
  if (operator === '-ef') return a !== undefined && a === b;
  if (operator === '-nt') return a !== undefined && (b === undefined || a.mtime > b.mtime);
  return b !== undefined && (a === undefined || a.mtime < b.mtime);
}
