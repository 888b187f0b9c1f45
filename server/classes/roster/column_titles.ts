/** Fields that a column of a roster can contain. */
export type RosterField = "name" | "firstName" | "lastName" | "email" | "studentNumber";

/**
 * Known column titles by field, the most specific first. They come from Canvas, Moodle, Blackboard,
 * Brightspace, ILIAS and campus systems, in several languages. Case, accents, spaces and
 * punctuation do not matter: see `columnTitleKey`.
 */
const TITLES_BY_FIELD: Readonly<Record<RosterField, string>> = {
  name: `full name, student name, display name, name, student, learner, participant, teilnehmer,
    vollständiger name, nom complet, nom et prénom, nombre completo, nome completo, nombre y apellidos,
    volledige naam, fullt namn, fullt navn, nom, nombre, nome, naam, namn, navn, nimi, imię i nazwisko,
    jméno a příjmení, ad soyad, ФИО, 氏名, 名前, 姓名, 이름, 성명`,
  firstName: `first name, given name, forename, first names, given names, first name of student,
    vorname, vornamen, rufname, prénom, prénoms, nombre de pila, nombres, nome próprio, primeiro nome,
    voornaam, förnamn, fornavn, etunimi, eesnimi, imię, jméno, křestní jméno, meno, keresztnév, utónév,
    prenume, ime, ad, adı, όνομα, имя, ім'я, 名`,
  lastName:
    `last name, surname, family name, last names, family name of student, nachname, familienname,
    zuname, nom de famille, apellido, apellidos, apellido(s), primer apellido, cognome, apelido, sobrenome,
    achternaam, efternamn, etternavn, efternavn, sukunimi, perekonnanimi, nazwisko, příjmení, priezvisko,
    vezetéknév, nume, prezime, priimek, soyad, soyadı, επώνυμο, фамилия, прізвище, 姓, 姓氏`,
  email: `email address, email, mail, mail address, university email, student email, primary email,
    email adresse, mailadresse, adresse email, adresse e-mail, adresse mail, adresse de courriel, courriel,
    correo electrónico, correo, dirección de correo, dirección email, indirizzo email, endereço de email,
    endereço de e-mail, e-mailadres, e-postadress, e-postadresse, e-post, sähköposti, sähköpostiosoite,
    adres email, adres e-mail, e-mailová adresa, e-mail cím, e-posta, e-posta adresi, email of student,
    адрес электронной почты, электронная почта, メールアドレス, 电子邮件, 이메일`,
  studentNumber:
    `student number, student no, student nr, student id, student id number, sis user id, sis id,
    orgdefinedid, org defined id, matriculation number, registration number, enrolment number,
    enrollment number, matrikelnummer, matrikel-nr, matrikelnr, matr.-nr., matr.nr, matrikel,
    matriculation, numéro d'étudiant, numéro étudiant, n° étudiant, matricule, número de estudiante,
    número de matrícula, matrícula, expediente, matricola, numero di matricola, studentnummer,
    numer albumu, nr albumu, opiskelijanumero, öğrenci no, university id, campus id, id number, idnumber,
    id-nummer, numéro d'identification, número de id, número de identificación, número de identificação,
    numero id, 学籍番号, 学号, 학번, id`,
};

/** Titles that mean the first or last name if another column contains the other part. */
const PARTIAL_NAME_TITLES = new Set([
  "name",
  "nom",
  "nombre",
  "nome",
  "naam",
  "namn",
  "navn",
  "nimi",
]);

const FIELDS = Object.keys(TITLES_BY_FIELD) as RosterField[];
const TITLE_KEYS_BY_FIELD = new Map(
  FIELDS.map((field) => [field, TITLES_BY_FIELD[field].split(",").map(columnTitleKey)]),
);
const KNOWN_TITLE_KEYS = new Set([...TITLE_KEYS_BY_FIELD.values()].flat());

/** Normalizes a title, so that "E-Mail-Adresse" and "e-mail adresse" are equal. */
export function columnTitleKey(title: string): string {
  return title.normalize("NFKD").toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}

/** Returns true for a known column title. */
export function isColumnTitle(text: string): boolean {
  return KNOWN_TITLE_KEYS.has(columnTitleKey(text));
}

/** Finds the column of each field by its title. Leaves out fields without a column. */
export function findColumnsByTitle(
  titles: readonly string[],
): Partial<Record<RosterField, number>> {
  const titleKeys = titles.map(columnTitleKey);
  const columns: Partial<Record<RosterField, number>> = {};
  for (const [field, keys] of TITLE_KEYS_BY_FIELD) {
    const key = keys.find((known) => titleKeys.includes(known));
    if (key !== undefined) columns[field] = titleKeys.indexOf(key);
  }
  const { name, firstName, lastName, ...rest } = columns;
  if (name === undefined || (firstName === undefined && lastName === undefined)) return columns;
  if (firstName !== undefined && lastName !== undefined) return { firstName, lastName, ...rest };
  if (!PARTIAL_NAME_TITLES.has(titleKeys[name])) return { name, ...rest };
  return { firstName: firstName ?? name, lastName: lastName ?? name, ...rest };
}
