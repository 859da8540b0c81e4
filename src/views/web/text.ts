// Length limits and sanitizing for untrusted text on the dashboard.
import { sanitizeLine } from '../terminal/sanitize.js';

/** Covers the longest valid Kafka topic name. */
const MAX_NAME_LENGTH = 255;
const MAX_TEXT_LENGTH = 1000;

export const sanitizeDisplayName = (name: string): string => sanitizeLine(name, MAX_NAME_LENGTH);
export const sanitizeDisplayText = (text: string): string => sanitizeLine(text, MAX_TEXT_LENGTH);

export const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;
