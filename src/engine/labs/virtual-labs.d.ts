declare module 'virtual:labs' {
  export const labs: readonly import('../ports').LabSummary[];
  export function read(id: string): Promise<Record<string, string>>;
}
