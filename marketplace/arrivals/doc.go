// Package arrivals has the commands about a guest, and works out their plan: beds, help, steps and what is still missing.
//
// Start with [RecordArrival]. [PlanOf] says where a guest sleeps and who helps them, and [JourneyOf] adds the steps that are
// due. No plan is stored, so each follows the latest landing.
package arrivals
