export function privateFolder(): string;
