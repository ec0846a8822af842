/** The usage screens are a large download that most commands never print. */
export async function loadUsage(section: string | undefined, words: readonly string[] = []): Promise<string> {
  return (await import('./print')).usageText(section, words);
}
