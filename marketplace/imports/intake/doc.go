// Package intake imports CSV and XLSX files of rooms, their unavailable dates, arrivals, stays, members and volunteers' offers.
//
// [ReadList] finds the [Table] in a file, whatever its encoding, separator and position. [Understand] detects its
// columns, and the user may correct them. [PlanRooms], [PlanArrivals] and [PlanOffers] make a dry run and return
// a [Plan]. That describes each rejected row, each changed record ([Plan.Changes]) and each possible duplicate
// ([Plan.Alike]). [Plan.Apply] executes it in transactions of 500 rows. [Plan.WriteRejects] writes the rejected rows to
// a file that can be corrected and imported again.
//
// # Files
//
// [Kind] connects each kind of import to its columns and its planner. The files of one kind start with its name:
//
//   - arrivals, rooms, offers, stays, members and directory: the lists of those records
//   - signups: a form or emails that give people, rooms and offers at once
//   - tracker: a lead's whole spreadsheet, which gives guests, hosts, rooms and stays at once
//   - rents, figures and steps: tables that are only read here, and have no [Plan]
//
// The other families are shared by all kinds:
//
//   - read: finding the table in a file
//   - column: what each column holds
//   - cell: the value in one cell, such as a date, an amount or a phone number
//   - reference: trusts, sites, airports and languages, by what people call them
//   - recognise: which record a row is about
//   - again: what a list may change when it is imported again
//   - plan: the dry run, what it tells the user, and applying it
//   - undo: taking an import back
//
// # Showing what was understood, and changing it
//
// A window or a command starts like this:
//
//	t, err := intake.ReadListFile(path, "", intake.ArrivalColumns) // or a sheet of t.Others
//	a := intake.Answers{Org: me.Org, Today: now}
//	r := intake.Understand(t, intake.ArrivalColumns, a)
//	r.Choose(t, 3, "arrival_local")            // the fourth column holds the landing; "" for: not read
//	a.All = map[string]string{"trust_ods": "RA2"} // one answer for all rows
//	o := intake.ArrivalsBy(ref)
//	o.Mapping, o.Answers = r.Mapping, a
//	p, err := intake.PlanArrivals(ctx, store, t, o)
//
// [Table] gives the sheet, the header's line ([Table.HeaderLine], 0 without a header), the skipped lines with reasons,
// and the other sheets with tables. [Reading] gives each column's field and whether that is certain, and the order of
// day and month with a date that proves it. After Choose, [Describe] recomputes that. The fields are in
// [ArrivalColumns], [RoomColumns], [OfferColumns] and [UnavailableColumns]; Required ones need a column or a value in
// [Answers.All]. A time of day, a last day or a middle name may have a separate column, which Choose detects by its
// values.
//
// After an import, [Remember] saves the choices in the local settings. [Remembered] returns them for the next list with
// the same layout: use its Mapping and Answers, and show "as last time". The kinds are "arrivals", "rooms" and
// "offers":
//
//	if last, with, ok, err := intake.Remembered(ctx, store, "arrivals", t, a); err == nil && ok {
//		r, a = last, with
//	}
//
// [Answers] may also be made by a command line: [Answers.Columns] names columns by their headings, and
// [Answers.All] holds what is the same for all rows, the order of the dates ([AskDates]) among them.
//
// [Plan.Refusals] and [Plan.Notes] say each cause once, with its lines. [Plan.LeftOut] has all other lines.
//
// # How columns are found
//
// Each pair of a column and a field gets a score: up to 0.6 for the heading (see headings.csv), and up to 0.4 for the
// share of the first 300 values that fit. The best pairs are taken first, each column and field once. A score of 0.8 is
// certain; from 0.34 the column is used but marked. A heading that Settle knows but has no field for competes like a
// field, and is then ignored. A first line that names all the standard columns is always the header.
//
// Before that, reading a file marks the columns that Settle never keeps, such as passport numbers, and removes such
// details from all other cells (column_never_kept.go). Nobody can choose a marked column.
//
// A score alone never supplies a name, date, amount or organisation: column_evidence.go says what else the heading
// needs. A field may have several columns, such as a revised and an original date, and each row takes the first that it
// fills in (column_alternatives.go). Units, time zones and the order of dates are resolved for each cell
// (cell_units.go, column_format.go). Public text and claims about a home need a plain heading (column_plain.go).
// testdata/rules has an example of each rule.
//
// # Numbers in workbooks
//
// A cell's text has its exact number, written in one way whichever program stored it (package spreadsheet). The row
// remembers that it is a number and how many places are shown, and the column then decides what that means
// (cell_markup.go).
//
// # Who is who
//
// Rows are compared in memory with the readable names, e-mails and telephones. The
// first rule that applies matches a row to an arrival: the same reference,
// and the same name or contact; an e-mail or telephone that only one person has; the same name, landing within 14 days;
// the same reference and part of the name, likewise. Each arrival matches at most one row. Other rows create new
// arrivals: a duplicate is easy to fix, but a wrong merge leaves somebody without a bed.
//
// Members are known by their email address ([PlanPeople]). A room or offer without a reference is known by its member.
// [SignUps] reads one list as all three. [ReadList] also reads offer emails, as the rows of such a list.
//
// [amend.SamePerson] makes two arrivals one: those of [Plan.Alike], whose Arrival is known once the plan is applied.
// A row that matches the closed record then updates the one that stays. A row that matches nobody but an erased person
// is left out.
//
// # Trackers
//
// [ReadTracker] finds the sheets, and [PlanTracker] reads each row into a guest and her stays (tracker_rows.go). It then
// decides who each host is (tracker_hosts.go), which room each stay has (tracker_rooms.go, tracker_sharers.go) and what
// to ask. [Tracker.Apply] writes one [Plan] for each kind of record, with one undo (tracker_apply.go). Months are marked
// as paid last, for all the tracker's bookings, so that importing again completes an import that was cut off.
//
// # Importing again
//
// Before the dry run, package reimport takes out of each row the cells that would undo a later change (again.go). The
// rows of a form are read in the order of their timestamps, and a person's last answer replaces their others
// (again_answers.go). Whatever is assumed about who is who becomes a remark (recognise_doubts.go). A row that may come
// from an old copy waits for an answer (again_go_back.go), and one that says a guest is not coming saves a reminder
// (arrivals_not_coming.go).
//
// # Stopping, and taking back
//
// [Plan.Apply] stops between transactions when its context ends, and continues when called again. [LastImport] reports
// how many rows were stored, even after a restart. [Last.Undo] closes the new arrivals and erases their names, retires
// rooms, closes offers and restores changed values. Records that have changed since or are in use are kept and listed.
// [Imports] returns earlier imports too. Importing the list again restores those that have a reference.
//
// All input is untrusted. Files, rows, columns and cells have size limits, and one bad row never blocks the others.
package intake
