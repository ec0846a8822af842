import { logTo } from '../../../machine/log';
import type { Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { openText } from '../coreutils/common';
import { priorityOf } from '../systemd/priorities';

const FACILITY = /^(auth|authpriv|cron|daemon|ftp|kern|lpr|mail|news|security|syslog|user|uucp|local[0-7]|\d+)$/i;

/** `logger [-t TAG] [-p FACILITY.LEVEL] MESSAGE…` */
export const logger: Program = (process) =>
  withOptions(
    process,
    optionList('-t, --tag=VALUE', '-p, --priority=VALUE', '-s, --stderr', harmless('-i'), '-f, --file=VALUE'),
    async (options) => {
      const level = options.value('priority')?.split('.').at(-1) ?? 'notice';
      const priority = priorityOf(level);
      if (priority === undefined) {
        await process.stderr.write(`logger: unknown priority name: ${level}\n`);
        return 1;
      }
      const facility = /^(.*)\./.exec(options.value('priority') ?? '')?.[1];
      if (facility !== undefined && !FACILITY.test(facility)) {
        await process.stderr.write(`logger: unknown facility name: ${facility}\n`);
        return 1;
      }
      const text = options.operands.length > 0 ? '' : await openText(process, options.value('file') ?? '-');
      if (text === undefined) return 1;
      const lines =
        options.operands.length > 0 ? [options.operands.join(' ')] : text.split('\n').filter((line) => line !== '');
      const identifier = options.value('tag') ?? process.credentials.user;
      for (const message of lines) {
        process.transact((world, machine) =>
          logTo(world, machine, { identifier, pid: process.pid, priority, message, facility }),
        );
        if (options.has('stderr')) await process.stderr.write(`<${8 + priority}>${identifier}: ${message}\n`);
      }
      return 0;
    },
  );
