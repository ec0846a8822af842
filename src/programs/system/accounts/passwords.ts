import { setPassword } from '../../../machine/accounts';
import { logTo } from '../../../machine/log';
import type { Process } from '../../../shell/process';

/** Reads one line without echo, after a prompt. Null at the end of the input. */
export async function askSecret(process: Process, prompt: string, output = process.stderr): Promise<string | null> {
  await output.write(prompt);
  if (!process.stdin.isTerminal || !process.tty) return process.stdin.readLine();
  process.tty.setEcho(false);
  try {
    return await process.stdin.readLine();
  } finally {
    process.tty.setEcho(true);
    await output.write('\n');
  }
}

/** Why pam_pwquality finds a password bad, or null. */
export function weakness(password: string, user: string): string | null {
  if (password.length < 8) return 'The password is shorter than 8 characters';
  if (password === [...password].reverse().join('')) return 'The password is a palindrome';
  if (password.toLowerCase().includes(user.toLowerCase()) && user.length > 3) {
    return 'The password contains the user name in some form';
  }
  if (new Set(password).size < 5) return 'The password does not contain enough DIFFERENT characters';
  if (/^(password|qwertyui|12345678|asdfghjk|iloveyou)/i.test(password)) {
    return 'The password fails the dictionary check - it is based on a dictionary word';
  }
  return null;
}

export function store(process: Process, name: string, password: string): void {
  process.transact((world, machine) => {
    setPassword(world, machine, name, password);
    logTo(world, machine, {
      identifier: 'passwd',
      pid: process.pid,
      priority: 5,
      message: `pam_unix(passwd:chauthtok): password changed for ${name}`,
    });
  });
}
