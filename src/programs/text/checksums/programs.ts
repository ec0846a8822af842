import type { ProgramTable } from '../../../shell/process';
import { cksum } from './cksum';
import { md5sum } from './md5sum';
import { sha1sum } from './sha1sum';
import { sha224sum } from './sha224sum';
import { sha256sum } from './sha256sum';
import { sha384sum } from './sha384sum';
import { sha512sum } from './sha512sum';
import { sum } from './sum';

export const programs: ProgramTable = { cksum, md5sum, sha1sum, sha224sum, sha256sum, sha384sum, sha512sum, sum };
