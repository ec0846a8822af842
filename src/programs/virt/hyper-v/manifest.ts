import type { Manifest } from '../../kit/family';

/** A PowerShell prompt for those who follow the course's Hyper-V slides. It works on the same guests as virsh. */
export const manifest: Manifest = {
  programs: { pwsh: { load: async () => (await import('./pwsh')).powershell } },
};
