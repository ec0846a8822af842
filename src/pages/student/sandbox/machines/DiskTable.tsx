import { SITE_LIMITS } from '../../../../lab/format/site/schema';
import { useMessages } from '../../../messages';
import { SignButton, type TableProps, TextCell } from './cells';
import { fill, put, remove } from './description';
import styles from './machines.module.css';
import { machineMessages } from './messages';

export function DiskTable({ fields, change }: TableProps) {
  const t = useMessages(machineMessages);
  const { disks = [] } = fields;
  return (
    <>
      <h2>{t.disks}</h2>
      {disks.length > 0 && (
        <div className={styles.table}>
          <table className={styles.disks}>
            <thead>
              <tr>
                <th>{t.name}</th>
                <th>{t.size}</th>
                <th>{t.attached}</th>
                <td />
              </tr>
            </thead>
            <tbody>
              {[...disks.keys()].map((at) => (
                <DiskRow key={at} at={at} fields={fields} change={change} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      <button
        type="button"
        className="button"
        disabled={disks.length >= SITE_LIMITS.disks}
        onClick={() => change(put(['disks', disks.length], { size: '10G' }))}
      >
        {t.addDisk}
      </button>
    </>
  );
}

function DiskRow({ at, fields, change }: TableProps & { at: number }) {
  const t = useMessages(machineMessages);
  const label = (column: string) => `${t.disk(at + 1)}: ${column}`;
  const edit = (key: string) => (text: string) => change(fill(['disks', at, key], text));

  const all = [...new Set(fields.machines.flatMap(({ name }) => name || []))];
  const { name, size, machines = all } = fields.disks?.[at] ?? {};
  const attach = (machine: string, isAttached: boolean) => {
    const users = all.filter((each) => (each === machine ? isAttached : machines.includes(each)));
    change(put(['disks', at, 'machines'], users));
  };

  return (
    <tr>
      <td>
        <TextCell label={label(t.name)} value={name} placeholder={t.automatic} onChange={edit('name')} />
      </td>
      <td>
        <TextCell label={label(t.size)} value={size} placeholder="10G" onChange={edit('size')} />
      </td>
      <td>
        {all.map((machine) => (
          <label key={machine}>
            <input
              type="checkbox"
              checked={machines.includes(machine)}
              onChange={({ target }) => attach(machine, target.checked)}
            />
            {machine}
          </label>
        ))}
      </td>
      <td>
        <SignButton sign="×" label={label(t.remove)} onClick={() => change(remove(['disks', at]))} />
      </td>
    </tr>
  );
}
