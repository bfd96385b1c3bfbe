import type { Section } from './documents'

/** The style that keeps the focal point of a section's image within any crop. */
export const cropOf = ({ focalPoint }: Section) => (focalPoint ? { objectPosition: `${focalPoint.x}% ${focalPoint.y}%` } : undefined)
