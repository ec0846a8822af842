import { md5 } from '../../machine/md5';

export const SCRAM = 'scram-sha-256';

export const defaultEncryption = (major: number) => (major < 14 ? 'md5' : SCRAM);

/** The `password_encryption` that a stored password was made with. Undefined for clear text. */
export function encryptionOf(password: string): string | undefined {
  if (/^md5[\da-f]{32}$/.test(password)) return 'md5';
  return /^SCRAM-SHA-256\$\d+:.+\$.+:.+$/.test(password) ? SCRAM : undefined;
}

/** It has only the real one's form, because 4,096 rounds at each login would slow down every trial. */
export const scramSecretOf = (digest: string, role: string): string =>
  `SCRAM-SHA-256$4096:${btoa(md5(role).slice(0, 16))}$${btoa(digest)}:${btoa(md5(digest))}`;

export function hashOf(password: string, role: string, encryption: string | undefined): string {
  const digest = md5(password + role);
  return encryption === SCRAM ? scramSecretOf(digest, role) : `md5${digest}`;
}
