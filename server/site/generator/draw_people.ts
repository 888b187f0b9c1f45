import type { Random } from "@/engine/world/random.ts";
import type { LanguageName } from "@/languages/languages.ts";

/** A person on the roster of a generated class. */
export interface DrawnPerson {
  readonly name: string;
  readonly email: string;
  readonly studentNumber: string;
  /** The name that they chose on the site. */
  readonly ownName: string;
  readonly language: LanguageName;
  /** From 0 to 1. */
  readonly skill: number;
  /** Week of the term's plan after which they submit nothing. Infinity for those who carry on. */
  readonly lastWeek: number;
}

const FIRST_NAMES = (
  "Aisha Alex Amir Ana Anton Arjun Ben Camille Carlos Chen Chloé Daniel David Elena Elif Emma " +
  "Fatima Felix Grace Hana Hannah Ibrahim Ingrid Isabel Ivan Jakub Jonas José Julia Kenji Kofi " +
  "Lars Laura Leila Liam Lucía Marco Maya Mei Nadia Noah Olivia Omar Priya Ravi Sara Sofia Tomás " +
  "Yusuf Zoë"
).split(" ");
const LAST_NAMES = (
  "Adeyemi Ahmed Andersson Bauer Becker Brown Costa Demir Dubois Evans Fernández Fischer García " +
  "Gupta Haddad Hansen Hoffmann Ivanov Jansen Johnson Khan Kim Kowalski Lee Li Martin Mensah " +
  "Meyer Moreau Müller Murphy Nguyen Novák O'Brien Okafor Park Patel Petrov Popescu Rossi Santos " +
  "Sato Schmidt Sharma Silva Singh Smith Tanaka Wang Weber Yilmaz"
).split(" ");

const PYTHON_SHARE = 0.4;
const NICKNAME_SHARE = 0.15;
const STOPPED_SHARE = 0.06;

/** @param firstWeek the first week of the term's plan. */
export function drawPeople(random: Random, count: number, firstWeek: number): DrawnPerson[] {
  const names = random.shuffle(
    FIRST_NAMES.flatMap((first) => LAST_NAMES.map((last) => [first, last])),
  );
  return Array.from({ length: count }, (_, index) => {
    const [first, last] = names[index % names.length];
    const round = Math.floor(index / names.length);
    const name = `${first} ${last}`;
    return {
      name,
      email: `${toAscii(first)}.${toAscii(last)}${round || ""}@example.edu`,
      studentNumber: String(4_100_000 + 37 * index + random.between(0, 36)),
      ownName: random.chance(NICKNAME_SHARE) ? `${toAscii(first)}${random.between(10, 99)}` : name,
      language: random.chance(PYTHON_SHARE) ? "python" : "typescript",
      skill: Math.sqrt(random.unit()),
      lastWeek: random.chance(STOPPED_SHARE) ? random.between(firstWeek - 1, -1) : Infinity,
    };
  });
}

function toAscii(name: string): string {
  return name.normalize("NFD").toLowerCase().replace(/[^a-z]/g, "");
}
