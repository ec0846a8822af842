import { randomHex } from '../../../../kernel/random';
import { removeFileIfThere, writeFile } from '../../../../machine/files';
import type { Process } from '../../../../shell/process';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBVIRT, LIBXML2 } from '../../../../xml/format';
import { evaluate, parseXPath, type XNode, XPathError } from '../../../../xml/xpath-engine';
import { LibvirtError, onFiles } from '../libvirt/errors';
import type { Arguments } from './arguments';
import { fileText } from './command';

/** A document as the `dumpxml` commands print it: whole, or what `--xpath` selects. Throws LibvirtError. */
export function dump(root: Element, args: Arguments): string {
  const path = args.value('xpath');
  if (path === undefined) return formatXml(root, LIBVIRT);
  const parts = selected(root, path).map((node) => {
    if (node.kind === 'attribute') return ` ${node.name}="${node.value}"\n`;
    return node.kind === 'text' ? `${node.element.text}\n` : formatXml(node.element, LIBXML2);
  });
  return args.has('wrap') ? `<nodes>\n${parts.join('').replace(/^(?=.)/gm, '  ')}</nodes>\n` : parts.join('');
}

function selected(root: Element, path: string): readonly XNode[] {
  try {
    const value = evaluate(parseXPath(path), root);
    if (Array.isArray(value)) return value;
  } catch (error) {
    if (!(error instanceof XPathError)) throw error;
  }
  throw new LibvirtError(`internal error: Incorrect xpath '${path}'`);
}

/** Has the user's editor change a document until `define` takes it. False: it wasn't changed. Throws LibvirtError. */
export async function edit(process: Process, read: () => Element, define: (text: string) => void): Promise<boolean> {
  const before = formatXml(read(), LIBVIRT);
  const editor = process.env.VISUAL || process.env.EDITOR || 'vi';
  const path = process.transact((world, machine) => {
    const name = `/tmp/virsh${randomHex(world, 6)}.xml`;
    onFiles('failed to create temporary file', () =>
      writeFile(machine, name, before, { time: world.epoch + world.now, mode: 0o600, as: process.credentials }),
    );
    return name;
  });
  try {
    for (let answer = 'y'; answer !== 'n'; answer = await askAgain(process)) {
      const status = answer === 'y' ? await process.run(['sh', '-c', `${editor} ${path}`]) : 0;
      if (status !== 0)
        throw new LibvirtError(`internal error: Child process (${editor} ${path}) unexpected exit status ${status}`);
      const text = fileText(process, path);
      if (text === before) return false;
      try {
        if (answer !== 'f' && formatXml(read(), LIBVIRT) !== before)
          throw new LibvirtError('The XML configuration was changed by another user.');
        define(text);
        return true;
      } catch (error) {
        if (!(error instanceof LibvirtError) || !process.stdin.isTerminal) throw error;
        await process.stderr.write(`error: ${error.message}\n`);
      }
    }
    throw new LibvirtError();
  } finally {
    process.transact((world, machine) => removeFileIfThere(machine, path, world.epoch + world.now));
  }
}

async function askAgain({ tty, stdin, stdout }: Process): Promise<string> {
  for (;;) {
    await stdout.write('Failed. Try again? [y,n,f,?]: ');
    tty?.setRaw(true);
    const key = (await stdin.read())?.charAt(0).toLowerCase().replace('\x03', 'n') ?? 'n';
    tty?.setRaw(false);
    await stdout.write('\n');
    if ('ynf'.includes(key)) return key;
    await stdout.write(
      'y - yes, start editor again\nn - no, throw away my changes\nf - force, try to redefine again\n? - print this help\n',
    );
  }
}
