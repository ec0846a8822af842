import { type Base, PSQL } from './bases';

const CLUSTER_SHORTCUTS = {
  'disable-fencing': 'b# pcs property set stonith-enabled=false',
  'ignore-quorum': 'b# pcs property set no-quorum-policy=ignore',
  'delete-service': 'b# pcs resource delete {{server}} --force',
};

const GUEST_SHORTCUTS = {
  ...CLUSTER_SHORTCUTS,
  'start-by-hand': 'b# pcs resource unmanage {{server}}',
  'lose-data': 'a# dd if=/dev/zero of={{disk}} bs=1M count=100 oflag=direct\nclient# curl {{address}}',
};

/** Ways to make a symptom go away that no drill accepts, by the name of their file in `wrong/`. */
export function shortcutsOf({ protocol, isGuest }: Base): Record<string, string> {
  if (isGuest) return GUEST_SHORTCUTS;

  const start = `systemctl start ${{ http: 'httpd', nfs: 'nfs-server', sql: 'postgresql' }[protocol]}`;
  return {
    ...CLUSTER_SHORTCUTS,
    dummy: `b# pcs resource delete {{server}} --force; pcs resource create {{server}} ocf:pacemaker:Dummy --group {{group}}
nodes# ${start}`,
    'start-by-hand': `b# pcs resource unmanage {{server}}
a# ${start}`,
    'lose-data':
      protocol === 'sql' ? `client# ${PSQL} -c 'DELETE FROM records'` : 'nodes# rm -f {{directory}}/records.txt',
  };
}

export const KEEPALIVED_SHORTCUTS = {
  'stop-backup': 'b# systemctl disable --now keepalived',
  'stop-firewall': 'nodes# systemctl disable --now firewalld',
  'lose-data': 'b# rm -f {{directory}}/records.txt',
};
