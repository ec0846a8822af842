import { unescapeEcho } from '../../../shell/bash/escapes';
import type { Program } from '../../../shell/process';
import { ownSyntax } from '../../kit/own-syntax';

export const echo: Program = ownSyntax(
  {
    works: '-n -e -E',
  },
  async (process, words) => {
    let newline = true;
    let escapes = false;
    for (let flags = words[0]; flags !== undefined && /^-[neE]+$/.test(flags); flags = words[0]) {
      words.shift();
      newline &&= !flags.includes('n');
      for (const letter of flags.replace(/[-n]/g, '')) escapes = letter === 'e';
    }
    const text = words.join(' ');
    const decoded = escapes ? unescapeEcho(text, true) : { text, stop: false };
    await process.stdout.write(decoded.text + (newline && !decoded.stop ? '\n' : ''));
    return 0;
  },
);
