import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { Recognisers } from './attempt';

export const LVM = {
  'lvm-arguments'(attempt) {
    if (attempt.status === 0) return;

    const [, devices, group] = attempt.typed(/^vgcreate .*?((?:\/dev\/\S+ )+)(\w[\w.-]*)(?: -|$)/);
    if (devices && group)
      return { subjects: [group], fix: attempt.line.replace(devices + group, () => `${group} ${devices.trim()}`) };

    const [, device] = attempt.typed(/^vgchange .* (\/?dev\/\S+)/);
    return device && /Invalid volume group name|not found/.test(attempt.output)
      ? { subjects: [device], fix: 'vgs' }
      : undefined;
  },

  'volume-name'(attempt) {
    const [, option] = attempt.typed(/^lvcreate (?:.* )?(-n|--name)(?: -|$)/);
    return option && attempt.status !== 0 ? { subjects: [option] } : undefined;
  },

  'lock-start'(attempt) {
    const program = attempt.printed(/(\w+): unrecognized option '--lock-?start'/);
    return program ? { subjects: [`${program} → vgchange`], fix: 'vgchange --lock-start' } : undefined;
  },

  'no-lock-manager'({ output }) {
    if (/shared lock type requires lvmlockd|lock failed: check that lvmlockd is running/.test(output))
      return { subjects: ['lvmlockd'] };
    if (output.includes('Failed to detect a running lock manager')) return { subjects: ['dlm'] };
  },

  async 'exclusive-lock'(attempt) {
    const refused = attempt.printed(/LV locked by other host: (\S+)/);
    if (refused && attempt.ran(/^(vg|lv)change /)) return { subjects: [refused] };

    for (const { parameters } of attempt.configured(/^LVM-activate$/)) {
      const { vgname = '', lvname, activation_mode: mode } = parameters;
      const volume = quoteIfNeeded(lvname ? `${vgname}/${lvname}` : vgname);
      if (mode !== 'shared' || parameters.vg_access_mode !== 'lvmlockd') continue;

      if (await attempt.succeeds(`lvs --noheadings -o lv_active_exclusively ${volume} | grep exclusively`))
        return { subjects: [volume], fix: `lvchange -an ${volume} && lvchange -asy ${volume} && pcs resource cleanup` };
    }
  },

  'volume-too-large'(attempt) {
    const [, group, free] = /Volume group "(.+?)" has insufficient free space \((\d+) /.exec(attempt.output) ?? [];
    if (!group || !attempt.ran(/^lvcreate .*(-L|--size)/)) return;

    const fix = attempt.line.replace(/ (-L|--size)[ =]*[\w.]+/, ' -l 100%FREE');
    return { subjects: [group], fix: free === '0' ? undefined : fix };
  },
} satisfies Recognisers;
