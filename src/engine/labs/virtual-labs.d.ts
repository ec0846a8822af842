declare module 'virtual:labs' {
  export const labs: readonly import('../ports').LabSummary[];
  /** Of the labs with steps, which are not among `labs`. */
  export const parts: readonly import('../ports').LabSummary[];
  export const steppedLabs: readonly Pick<import('../ports').LabSummary, 'id' | 'title'>[];
  export function read(id: string): Promise<Record<string, string>>;
}
