/** The id of the constraint by which a test moves a service in its copy. The user never made it, so no text may blame it. */
export const TEST_BAN = 'stress-test';

export const isTestBan = (id: string | null | undefined): boolean => id === TEST_BAN || id === `${TEST_BAN}-rule`;
