import { expect, test } from 'vitest';
import { outlineOf, partsOf, withBlanks } from './command-parts';

test.each([
  ['pcs node standby node1 --wait', 'pcs node standby node3.example.com; sleep 30', true],
  ['pcs resource create a IPaddr2 ip=10.0.0.1', 'pcs resource create b IPaddr2 ip=10.0.0.2', true],
  ['pcs resource create a IPaddr2 ip=10.0.0.1', 'pcs resource create b IPaddr2 ip=10.0.0.2 nic=eth1', false],
  ['pcs resource create a ocf:pacemaker:Dummy', 'pcs resource create a systemd:httpd', false],
  ['pcs cluster node add a', 'pcs cluster node remove a', false],
  ['dnf -y install pcs', 'dnf install -y httpd', true],
  ['systemctl start a', 'systemctl enable a', false],
  ["sed -i 's/a/b/' file", "sed -i 's/c/d/' file", false],
])('after %s, %s is known: %s', (run, next, isKnown) => {
  expect(partsOf(next).every((part) => partsOf(run).includes(part))).toBe(isKnown);
});

test('an outline names each command once, without its values', () => {
  const solution = [
    "for n in a b; do ssh $n 'dnf -y install pcs'; done",
    'cat <<EOF >> /etc/hosts\nnames of nodes\nEOF\npcs property set a=1; sleep 5\npcs property set b=2',
  ];
  expect(outlineOf(solution)).toEqual(['dnf install', 'cat', 'pcs property set']);
});

test.each([
  ['pcs cluster stop node3 --wait=60; sleep 5', 'pcs cluster s___ node3 --w___=60; sleep 5'],
  ['systemctl enable --now pcsd', 'systemctl e_____ --n__ pcsd'],
  ['echo --all > /etc/motd', 'echo --all > /etc/motd'],
])('%s is recalled from %s', (command, shown) => {
  expect(withBlanks(command)).toBe(shown);
});

test('a solution that only writes a file has no outline', () => {
  expect(outlineOf(["cat > /root/agent <<'EOF'\npgrep stockd\nEOF"])).toEqual([]);
});
