/** Whether the machines of a `lab.yaml` enforce SELinux's file labels. */
export const enforcesLabels = (lab: { readonly format?: number; readonly enforcesLabels?: boolean }): boolean =>
  lab.enforcesLabels ?? (lab.format ?? 1) >= 6;
