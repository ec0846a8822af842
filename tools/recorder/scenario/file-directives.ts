import type { Cluster } from '../cluster/cluster';
import { monotonicNow } from '../processes';
import type { Recording } from './recording';

const LOGGERS = [
  'pacemakerd',
  ...['based', 'controld', 'execd', 'fenced', 'attrd', 'schedulerd'].map((daemon) => `pacemaker-${daemon}`),
  'corosync',
  'corosync-qdevice',
  'corosync-qnetd',
  'systemd',
  'boothd',
  'boothd-site',
  'pcsd',
];
const JOURNAL = `journalctl --no-pager --no-hostname -o short-monotonic -t ${LOGGERS.join(' -t ')}`;

const SNAPSHOT_COMMANDS = {
  'cib.xml': 'cat /var/lib/pacemaker/cib/cib.xml',
  'crm_mon.xml': 'crm_mon -1 --output-as=xml',
  'corosync.conf': 'cat /etc/corosync/corosync.conf',
};

/** The directives that keep journals and other long outputs in files of their own. */
export function fileDirectives(cluster: Cluster, recording: Recording) {
  let windowStart: number | undefined;

  async function saveOutput(path: string, node: string, command: string) {
    const { stdout, rc } = await cluster.node(node).run(command, { limit: 60 });
    if (stdout !== '') recording.save(path, stdout);
    return rc;
  }

  return {
    since(text: string) {
      windowStart = monotonicNow();
      recording.add({ mark: `journal window starts ${text}`, monotonic_now: windowStart });
    },

    async journal(tag: string, list: string, seconds: string) {
      const window = windowStart === undefined ? recording.now : monotonicNow() - windowStart;
      const command = `${JOURNAL} --since @${Math.floor(Date.now() / 1000 - Number(seconds || window))}`;
      const nodes = list.split(',');
      await Promise.all(nodes.map((node) => saveOutput(`journal/${recording.name}.${tag}.${node}.txt`, node, command)));
      recording.add({ journal: tag, nodes, monotonic_now: monotonicNow() });
    },

    async snap(tag: string, node: string) {
      for (const [file, command] of Object.entries(SNAPSHOT_COMMANDS))
        await saveOutput(`snap/${recording.name}.${tag}.${node}.${file}`, node, command);
      recording.add({ snap: tag, node });
    },

    async save(file: string, node: string, cmd: string) {
      const rc = await saveOutput(`files/${file}`, node, cmd);
      recording.add({ saved: file, node, cmd, rc });
    },
  };
}
