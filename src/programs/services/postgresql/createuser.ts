import { ATTRIBUTES } from '../../../servers/postgresql/roles';
import { quoted } from '../../../servers/sql/tokens';
import { optionList } from '../../kit/options';
import { identifier, newPassword, postgresTool } from './client';
import { COMMON, send } from './scripts';

const ROLE_OPTIONS = optionList(
  '-s, --superuser  it may do anything',
  '-d, --createdb  it may make databases',
  '-r, --createrole  it may make roles',
  '-l, --login  it may connect (the default)',
  '--replication',
  '-S, --no-superuser',
  '-D, --no-createdb',
  '-R, --no-createrole',
  '-L, --no-login',
  '-P, --pwprompt  ask for its password',
);

export const createuser = postgresTool<string>('[ROLENAME]', [...ROLE_OPTIONS, ...COMMON], async (process, given) => {
  const password = given.has('pwprompt')
    ? ` PASSWORD ${quoted(await newPassword(process, 'Enter password for new role: '))}`
    : '';
  const attributes = Object.keys(ATTRIBUTES).map((word) => {
    // Read by computed key: createrole login replication no-superuser no-createdb no-createrole no-login
    const isUsual = word === 'LOGIN' || (word.startsWith('CREATE') && given.has('superuser'));
    return (isUsual || given.has(word.toLowerCase())) && !given.has(`no-${word.toLowerCase()}`) ? word : `NO${word}`;
  });
  await send(
    process,
    given,
    `CREATE ROLE ${identifier(given.operands[0] ?? process.credentials.user)}${password} ${attributes.join(' ')}`,
    'creation of new role',
  );
});
