import { sqlValue } from '../../../servers/mysql/client';
import { MysqlError } from '../../../servers/mysql/error';
import { flavourOf, isMariadb } from '../../../servers/mysql/flavour';
import { clockOf } from '../../../servers/sql/functions';
import { identifier } from '../../../servers/sql/translation';
import { writeDump } from '../../kit/database';
import { refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { programName } from '../../kit/program';
import { type Client, clientTool } from './client';

const options = optionList(
  '-A, --all-databases  every database, with the accounts',
  '-B, --databases  all operands are databases, and the dump makes them',
  '-d, --no-data  no rows',
  '-t, --no-create-info  no CREATE TABLE',
  '-w, --where=name  only the rows that fit',
  '-r, --result-file=name  write to this file',
  '--compact  only CREATE and INSERT',
  '--skip-comments  no comments',
  harmless('--single-transaction, --quick, --routines, --triggers, --events  make no difference here'),
);
type Choices = ParsedArgs<(typeof options)[number]['key']>;

const isCommented = (given: Choices) => !given.has('compact') && !given.has('skip-comments');
const comment = (given: Choices, text: string) => (isCommented(given) ? `\n--\n-- ${text}\n--\n\n` : '');
const framing = (given: Choices, sql: string) => (given.has('compact') ? '' : `${sql};\n`);

async function dumpTable(client: Client, given: Choices, name: string): Promise<string> {
  let text = '';
  if (!given.has('no-create-info'))
    text += `${comment(given, `Table structure for table ${name}`)}${framing(given, `DROP TABLE IF EXISTS ${name}`)}${await client.column(`SHOW CREATE TABLE ${name}`, 1)};\n`;
  if (given.has('no-data')) return text;
  const { columns, rows } = await client.query(`SELECT * FROM ${name} WHERE ${given.value('where') ?? 1}`);
  const values = rows.map((row) => `(${row.map((cell, at) => (columns[at]?.isNumeric && cell) || sqlValue(cell))})`);
  text += comment(given, `Dumping data for table ${name}`) + framing(given, `LOCK TABLES ${name} WRITE`);
  return text + (rows.length > 0 ? `INSERT INTO ${name} VALUES ${values};\n` : '') + framing(given, 'UNLOCK TABLES');
}

export const mysqldump = clientTool(
  { group: 'mysqldump', version: '10.19', operands: 'database [tables]', options },
  async (client, given, usage) => {
    const { process } = client;
    const tool = programName(process);
    const isWhole = given.has('all-databases') || given.has('databases');
    if (given.operands.length > 0 === given.has('all-databases')) refuse(usage.trimEnd());
    let text = framing(
      given,
      '/*!40101 SET NAMES utf8mb4 */;\n/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */',
    );
    let doing = 'trying to connect';
    try {
      await client.connect();
      const all = (await client.column('SHOW DATABASES')).filter(
        (name) => !/^((information|performance)_schema|sys)$/.test(name),
      );
      const wanted = isWhole ? [] : given.operands.slice(1);
      for (const name of (given.has('all-databases') ? all : given.operands.slice(0, isWhole ? undefined : 1)).map(
        identifier,
      )) {
        doing = 'selecting the database';
        await client.query(`USE ${name}`);
        if (isWhole)
          text += `${comment(given, `Current Database: ${name}`)}CREATE DATABASE /*!32312 IF NOT EXISTS*/ ${name} /*!40100 DEFAULT CHARACTER SET utf8mb4 */;\n\nUSE ${name};\n`;
        const tables = await client.column('SHOW TABLES');
        doing = 'retrieving data from server';
        for (const table of wanted.length > 0 ? wanted : tables)
          text += tables.includes(table)
            ? await dumpTable(client, given, identifier(table))
            : refuse(`${tool}: Couldn't find table: "${table}"`, 6);
      }
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      refuse(`${tool}: Got error: ${error.code}: "${error.message}" when ${doing}`, 2);
    }
    text += framing(given, '\n/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */');
    const { product, version } = flavourOf(process.machine);
    if (isCommented(given))
      text = `-- ${product} dump ${isMariadb(process.machine) ? '10.19' : '10.13'}  Distrib ${version}, for Linux (x86_64)
--
-- Host: ${client.login.host}    Database: ${given.operands[0] ?? ''}
-- ${'-'.repeat(54)}
-- Server version\t${client.connection.flavour.version}

${text}
-- Dump completed on ${clockOf(process.world, process.machine).text.replace(' 0', '  ')}\n`;
    const path = given.value('result-file');
    await writeDump(process, text, path, (reason) => `${tool}: Can't create/write to file '${path}' ("${reason}")`);
  },
);
